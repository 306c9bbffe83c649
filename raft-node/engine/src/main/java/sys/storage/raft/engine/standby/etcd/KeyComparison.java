package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.ReadableState;

/**
 * Compares all keys at one revision, page by page.
 *
 * <p>Nothing keeps etcd from compacting that revision, and the comparison then starts again at a
 * newer one. If compactions are so frequent that no pass can finish, it continues instead. Each key
 * is still read at the same revision in both stores, and the result names the span of revisions.
 */
final class KeyComparison implements AutoCloseable {
  private static final int MOST_RESTARTS = 2;

  private final ReadableState state;
  private final boolean isCopy;
  private final Differences found = new Differences();

  private Optional<PinnedRevision> pinned = Optional.empty();
  private Optional<Key> after = Optional.empty();
  private long firstRevision;
  private long ourRevision;
  private long etcdRevision;
  private long expectedKeys;
  private long keys;
  private long bytes;
  private int restarts;

  enum Step {
    ADVANCED,
    COMPACTED,
    COMPLETE
  }

  /**
   * @param isCopy whether to read etcd at the cluster's revision, instead of at its own newest
   */
  KeyComparison(ReadableState state, boolean isCopy) {
    this.state = state;
    this.isCopy = isCopy;
  }

  Step step(EtcdClient etcd) throws IOException, InterruptedException {
    try {
      if (pinned.isEmpty()) {
        pin(etcd);
      }
      var page = KeyPageComparison.of(pinned.orElseThrow(), after, etcd, etcdRevision);
      page.differences().forEach(found::add);
      keys += page.keys();
      bytes += page.bytes();
      after = page.resumeAfter();
      return after.isEmpty() || found.isFull() ? Step.COMPLETE : Step.ADVANCED;
    } catch (EtcdClient.Compacted | EtcdFailure compacted) {
      close();
      if (after.isPresent() && restarts < MOST_RESTARTS) {
        restarts++;
        after = Optional.empty();
        keys = 0;
        bytes = 0;
      }
      return found.lines().isEmpty() ? Step.COMPACTED : Step.COMPLETE;
    }
  }

  /** Asks etcd last, so that a copy cannot seem to be ahead of it. */
  private void pin(EtcdClient etcd) throws IOException, InterruptedException, EtcdFailure {
    PinnedRevision newest = EtcdRangeReader.found(state.pin(OptionalLong.empty()));
    pinned = Optional.of(newest);
    long head;
    try {
      head = etcd.head().revision();
    } catch (IOException e) {
      close();
      throw e;
    }
    expectedKeys = state.size();
    ourRevision = EtcdRevisions.toEtcd(newest.revision());
    etcdRevision = isCopy ? Math.min(ourRevision, head) : head;
    if (after.isEmpty()) {
      firstRevision = ourRevision;
    }
    if (head < ourRevision) {
      found.add("etcd is at revision %d, behind the cluster at %d".formatted(head, ourRevision));
    }
  }

  List<String> found() {
    return found.lines();
  }

  String progress() {
    return "compared %d of %d keys %s".formatted(keys, Math.max(keys, expectedKeys), revisions());
  }

  String counts() {
    return "%d keys (%d bytes)".formatted(keys, bytes);
  }

  String revisions() {
    if (firstRevision != ourRevision) {
      return "in parts at revisions %d to %d, because of frequent compactions"
          .formatted(firstRevision, ourRevision);
    }
    return ourRevision == etcdRevision
        ? "at revision " + ourRevision
        : "at revision %d of the cluster and %d of etcd".formatted(ourRevision, etcdRevision);
  }

  /** Lets the history go. */
  @Override
  public void close() {
    pinned.ifPresent(PinnedRevision::close);
    pinned = Optional.empty();
  }
}
