package sys.storage.raft.server.etcd;

import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.read.ReadableChanges;
import sys.storage.raft.engine.store.watch.RangeChanges;
import sys.storage.raft.etcd.api.ResponseHeader;

/**
 * Reads the changes of a key range from this member's state, one at a time, and blocks until there
 * is one. A lost quorum does not affect the cursor. Not thread-safe.
 */
final class ChangeCursor implements AutoCloseable {

  private final CallWaiter waiter;
  private final RangeChanges changes;
  private Optional<ChangeEvent> upcoming = Optional.empty();
  private boolean paused;

  /**
   * @param after the header of a read. The cursor starts at the revision that follows that read
   */
  ChangeCursor(ReadableChanges state, KeyRange range, ResponseHeader after, CallWaiter waiter) {
    this.waiter = waiter;
    long from = EtcdRevisions.fromEtcd(after.getRevision()) + 1;
    this.changes = new RangeChanges(state, range, from, Optional.empty(), waiter::signal);
  }

  /** Returns the next change, or empty if that change has been compacted. */
  Optional<ChangeEvent> next() throws InterruptedException {
    while (!hasNews()) {
      waiter.await();
    }
    Optional<ChangeEvent> taken = upcoming;
    upcoming = Optional.empty();
    return taken;
  }

  /**
   * Returns whether {@link #next} would return at once. If not, the next change signals the waiter.
   */
  boolean hasNews() {
    if (paused) {
      paused = false;
      changes.resume();
    }
    while (upcoming.isEmpty()) {
      // With a size limit of 0, a batch has at most one event.
      if (!(changes.read(0)
          instanceof ChangesResult.Events(List<ChangeEvent> events, ChangePosition following))) {
        return true;
      }
      changes.advanceTo(following);
      upcoming = events.stream().findFirst();
      paused = upcoming.isEmpty() && changes.pause();
      if (paused) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    changes.close();
  }
}
