package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import sys.storage.raft.engine.state.read.ReadableState;

/**
 * One round of comparing leases and their granted TTLs. Leases have no revisions, so a lease that
 * is being granted or revoked differs for a moment. A {@linkplain #next further round} therefore
 * looks again at those that differed, and a lease is settled once both stores agree on it.
 */
final class LeaseComparison {
  private static final int LEASES_PER_STEP = 256;

  /** A comparison waits for a lease to expire in the second store only if the TTL is this short. */
  private static final long SHORT_SECONDS = 60;

  /** Both stores look for expired leases only periodically, and extend them after an election. */
  private static final long EXPIRY_DELAY_SECONDS = 3;

  private final ReadableState state;
  private final long[] ids;
  private final BitSet differing = new BitSet();
  private final Differences found = new Differences();
  private int compared;
  private long secondsToExpire;

  private LeaseComparison(ReadableState state, long[] ids) {
    this.state = state;
    this.ids = ids;
  }

  /** Begins the first round, with the leases that either store has now. */
  static LeaseComparison begin(ReadableState state, EtcdClient etcd)
      throws IOException, InterruptedException {
    return new LeaseComparison(state, union(state, etcd.leaseIds()).toArray());
  }

  /** Compares only the IDs, in one call, with an etcd whose writes are stopped. */
  static List<String> differences(ReadableState state, EtcdClient etcd)
      throws IOException, InterruptedException {
    Set<Long> theirs = etcd.leaseIds();
    var missing = new Differences();
    union(state, theirs)
        .filter(id -> theirs.contains(id) != state.secondsOfLease(id).isPresent())
        .takeWhile(_ -> !missing.isFull())
        .forEach(id -> missing.add(line(id, Differences.onlyIn(theirs.contains(id)))));
    return missing.lines();
  }

  private static LongStream union(ReadableState state, Set<Long> theirs) {
    return LongStream.concat(
        theirs.stream().mapToLong(Long::longValue),
        state.leaseIds().filter(id -> !theirs.contains(id)));
  }

  /** Compares some leases, and returns whether the round is complete. */
  boolean step(EtcdClient etcd) throws IOException, InterruptedException {
    int end = Math.min(ids.length, compared + LEASES_PER_STEP);
    var granted = new HashMap<Long, OptionalLong>();
    if (compared < end) {
      for (EtcdClient.Lease lease :
          etcd.leases(Arrays.stream(ids, compared, end).boxed().toList())) {
        granted.put(lease.id(), OptionalLong.of(lease.grantedSeconds()));
      }
    }
    for (; compared < end; compared++) {
      long id = ids[compared];
      OptionalLong ours = state.secondsOfLease(id);
      OptionalLong theirs = granted.getOrDefault(id, OptionalLong.empty());
      if (!ours.equals(theirs)) {
        differing.set(compared);
        note(id, ours, theirs);
      }
    }
    return compared == ids.length;
  }

  private void note(long id, OptionalLong ours, OptionalLong theirs) {
    String how =
        ours.isPresent() && theirs.isPresent()
            ? Differences.unequal("the TTL", ours.getAsLong(), theirs.getAsLong())
            : Differences.onlyIn(theirs.isPresent());
    found.add(line(id, how));
    long seconds = Math.max(ours.orElse(0), theirs.orElse(0));
    if (seconds <= SHORT_SECONDS) {
      secondsToExpire = Math.max(secondsToExpire, seconds + EXPIRY_DELAY_SECONDS);
    }
  }

  private static String line(long id, String how) {
    return "lease " + Differences.lease(id) + " " + how;
  }

  /** Returns a round for the leases that differed in this one. */
  LeaseComparison next() {
    return new LeaseComparison(state, differing.stream().mapToLong(at -> ids[at]).toArray());
  }

  List<String> found() {
    return found.lines();
  }

  /** How long the short leases among those that differ can last without a renewal. */
  Duration timeToExpire() {
    return Duration.ofSeconds(secondsToExpire);
  }

  String progress() {
    return "compared %d of %d leases".formatted(compared, ids.length);
  }
}
