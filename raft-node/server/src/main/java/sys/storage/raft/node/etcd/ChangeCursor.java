package sys.storage.raft.node.etcd;

import java.util.List;
import java.util.Optional;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.node.state.changes.ChangePosition;
import sys.storage.raft.node.state.changes.ChangeSubscriptions;
import sys.storage.raft.node.state.changes.ChangesResult;
import sys.storage.raft.node.state.command.KeyRange;
import sys.storage.raft.node.state.etcd.EtcdRangeReader;
import sys.storage.raft.node.state.history.ChangeEvent;
import sys.storage.raft.node.state.read.ReadableState;

/**
 * Reads the changes of a key range from this member's state, one at a time, and blocks until there
 * is one. A lost quorum does not affect the cursor. Not thread-safe.
 */
final class ChangeCursor implements AutoCloseable {

  private final ReadableState state;
  private final KeyRange range;
  private final CallWaiter waiter;
  private final ChangeSubscriptions.Subscription subscription;
  private ChangePosition position;

  /**
   * @param after the header of a read. The cursor starts at the revision that follows that read
   */
  ChangeCursor(ReadableState state, KeyRange range, ResponseHeader after, CallWaiter waiter) {
    this.state = state;
    this.range = range;
    this.waiter = waiter;
    this.position =
        ChangePosition.startOf(after.getRevision() - EtcdRangeReader.FIRST_REVISION + 1);
    this.subscription = state.subscribe(waiter::signal);
    subscription.resume();
    subscription.add(range);
  }

  /** Returns the next change, or empty if that change has been compacted. */
  Optional<ChangeEvent> next() throws InterruptedException {
    // With a size limit of 0, a batch has at most one event.
    while (state.changes(range, position, 0, false, subscription.pin())
        instanceof ChangesResult.Events(List<ChangeEvent> events, ChangePosition following)) {
      position = following;
      subscription.advanceTo(position.revision());
      if (!events.isEmpty()) {
        return Optional.of(events.getFirst());
      }
      if (!position.isWithinRevision() && subscription.pause(position.revision())) {
        waiter.await();
        position = ChangePosition.startOf(Math.max(position.revision(), subscription.resume()));
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    subscription.close();
  }
}
