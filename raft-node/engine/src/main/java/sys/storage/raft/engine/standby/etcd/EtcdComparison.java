package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.ComparisonStatus;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.ReadableState;

/**
 * Compares this member's keys, leases and users with those of an etcd, in short steps. It holds one
 * page of keys, and the IDs of the leases, which etcd lists only as a whole. No step waits for the
 * copy, so the thread that copies may also compare. Not thread-safe.
 */
public final class EtcdComparison implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** How long a copy that has caught up may take to learn of a lease or a user. */
  private static final Duration SYNC_PATIENCE = Duration.ofSeconds(15);

  private static final Duration STALL_PATIENCE = Duration.ofSeconds(30);

  /** A longer gap between steps is an outage, in which the copy could not advance either. */
  private static final Duration LONGEST_COUNTED_GAP = Duration.ofSeconds(2);

  private static final int MOST_ATTEMPTS = 3;

  /** Keys come last, because a lease that expires in the meantime takes its keys along. */
  private enum Phase {
    BEGIN,
    LEASES,
    CATCH_UP,
    SETTLE,
    KEYS,
    CONCLUDE,
    ENDED
  }

  private final ReadableState state;
  private final LongSupplier nanos;
  private final boolean isCopy;

  private Phase phase = Phase.BEGIN;
  private ComparisonStatus status =
      new ComparisonStatus(ComparisonStatus.RUNNING, "asking etcd", List.of());
  private Optional<LeaseComparison> leases = Optional.empty();
  private KeyComparison keys;
  private List<String> unsettled = List.of();
  private int attempts;
  private long clusterId;
  private long etcdRevision;
  private long ourRevision;
  private long lastStepNanos;
  private long waitedNanos;

  /** Compares a cluster with the etcd that it follows, while that etcd accepts writes. */
  public EtcdComparison(ReadableState state, LongSupplier nanos) {
    this(state, nanos, true);
  }

  /**
   * @param isCopy whether the cluster follows the etcd. If not, the newest revisions of the two
   *     stores are compared, and etcd's may be higher, as after a restore that raised it
   */
  public EtcdComparison(ReadableState state, LongSupplier nanos, boolean isCopy) {
    this.state = state;
    this.nanos = nanos;
    this.isCopy = isCopy;
    this.keys = new KeyComparison(state, isCopy);
    this.lastStepNanos = nanos.getAsLong();
  }

  public ComparisonStatus status() {
    return status;
  }

  /**
   * Takes one step, and returns how long to pause before the next.
   *
   * @throws IOException if a call to etcd failed; the step may be repeated
   */
  public Duration step(EtcdClient etcd) throws IOException, InterruptedException {
    long now = nanos.getAsLong();
    long gap = Math.min(now - lastStepNanos, LONGEST_COUNTED_GAP.toNanos());
    lastStepNanos = now;
    Duration pause =
        switch (phase) {
          case BEGIN -> begin(etcd);
          case LEASES -> compareLeases(etcd);
          case CATCH_UP -> catchUp();
          case SETTLE -> settle(etcd);
          case KEYS -> compareKeys(etcd);
          case CONCLUDE -> conclude(etcd);
          case ENDED -> Duration.ZERO;
        };
    waitedNanos += gap;
    return pause;
  }

  private Duration begin(EtcdClient etcd) throws IOException, InterruptedException {
    EtcdClient.Head head = etcd.head();
    clusterId = head.clusterId();
    etcdRevision = head.revision();
    ourRevision = newestRevision();
    leases = Optional.of(LeaseComparison.begin(state, etcd));
    keys = new KeyComparison(state, isCopy);
    attempts++;
    return enter(Phase.LEASES);
  }

  private Duration compareLeases(EtcdClient etcd) throws IOException, InterruptedException {
    LeaseComparison round = leases.orElseThrow();
    if (!round.step(etcd)) {
      return report(round.progress(), Duration.ZERO);
    }
    if (isCopy) {
      etcdRevision = etcd.head().revision();
    }
    leases = Optional.of(round.next());
    return enter(isCopy ? Phase.CATCH_UP : Phase.SETTLE);
  }

  /**
   * Waits until the copy has etcd's revision. A stalled copy would otherwise be called equal, at an
   * old revision.
   */
  private Duration catchUp() {
    long reached = newestRevision();
    if (reached >= etcdRevision) {
      return enter(Phase.SETTLE);
    }
    if (reached != ourRevision) {
      ourRevision = reached;
      waitedNanos = 0;
    }
    String gap = "the cluster is at revision %d, and etcd at %d".formatted(reached, etcdRevision);
    return hasWaited(STALL_PATIENCE)
        ? fail(gap + ", but the copy does not advance: see raft-node etcd status")
        : report("waiting for the copy: " + gap, PAUSE);
  }

  private Duration settle(EtcdClient etcd) throws IOException, InterruptedException {
    LeaseComparison round = leases.orElseThrow();
    if (!round.step(etcd)) {
      return Duration.ZERO;
    }
    unsettled = concat(round.found(), AccountComparison.differences(state, etcd, isCopy));
    if (unsettled.isEmpty() || hasWaited(isCopy ? SYNC_PATIENCE : round.timeToExpire())) {
      return enter(Phase.KEYS);
    }
    leases = Optional.of(round.next());
    return report("waiting to see whether this passes: " + unsettled.getFirst(), PAUSE);
  }

  private Duration compareKeys(EtcdClient etcd) throws IOException, InterruptedException {
    return switch (keys.step(etcd)) {
      case ADVANCED -> {
        waitedNanos = 0;
        yield report(keys.progress(), Duration.ZERO);
      }
      case COMPACTED ->
          hasWaited(STALL_PATIENCE)
              ? fail("each revision is compacted before it can be read: let etcd keep more history")
              : report("the revision was compacted, so the comparison takes a newer one", PAUSE);
      case COMPLETE -> {
        keys.close();
        yield enter(Phase.CONCLUDE);
      }
    };
  }

  private Duration conclude(EtcdClient etcd) throws IOException, InterruptedException {
    EtcdClient.Head head = etcd.head();
    if (head.clusterId() != clusterId) {
      return fail("the endpoints lead to more than one etcd cluster: name the members of one");
    }
    List<String> examples = concat(keys.found(), unsettled);
    if (examples.isEmpty()) {
      Accounts accounts = state.rights().accounts();
      return end(
          ComparisonStatus.EQUAL,
          "%s, %d leases, %d users and %d roles, %s"
              .formatted(
                  keys.counts(),
                  state.leaseCount(),
                  accounts.users().size(),
                  accounts.roles().size(),
                  keys.revisions()),
          examples);
    }
    // Independent stores expire the same lease at different times, perhaps after its comparison.
    boolean changed =
        !isCopy && (head.revision() != etcdRevision || newestRevision() != ourRevision);
    if (changed && attempts < MOST_ATTEMPTS) {
      return enter(Phase.BEGIN);
    }
    return end(
        ComparisonStatus.DIFFERENT,
        "the stores differ "
            + keys.revisions()
            + (changed ? ", and are still changing: stop their writers" : ""),
        examples);
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private long newestRevision() {
    return EtcdRevisions.toEtcd(state.revision());
  }

  private boolean hasWaited(Duration patience) {
    return waitedNanos >= patience.toNanos();
  }

  private Duration enter(Phase next) {
    phase = next;
    waitedNanos = 0;
    return Duration.ZERO;
  }

  private Duration report(String progress, Duration pause) {
    status = new ComparisonStatus(ComparisonStatus.RUNNING, progress, List.of());
    return pause;
  }

  private Duration fail(String reason) {
    return end(ComparisonStatus.FAILED, reason, List.of());
  }

  private Duration end(String outcome, String message, List<String> examples) {
    status = new ComparisonStatus(outcome, message, examples);
    return enter(Phase.ENDED);
  }

  @Override
  public void close() {
    keys.close();
  }
}
