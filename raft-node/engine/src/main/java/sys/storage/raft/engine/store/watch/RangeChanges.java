package sys.storage.raft.engine.store.watch;

import java.util.Optional;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangeSubscriptions;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.read.ReadableChanges;

/**
 * Follows the changes of one key range. The reader reads until it can {@link #pause}, waits to be
 * woken, and calls {@link #resume}. Writes to other keys cost a paused reader nothing. Not
 * thread-safe.
 */
public final class RangeChanges implements AutoCloseable {

  private final ReadableChanges state;
  private final KeyRange range;
  private final ChangeSubscriptions.Subscription subscription;
  private final Optional<HistoryPins.Pin> backlog;
  private ChangePosition position;

  /**
   * Subscribes to a range.
   *
   * @param from the first revision to read
   * @param backlog keeps the changes from that revision on. It is released at the first pause
   * @param wake runs on the apply thread when the range changes during a pause, so it must be quick
   */
  public RangeChanges(
      ReadableChanges state,
      KeyRange range,
      long from,
      Optional<HistoryPins.Pin> backlog,
      Runnable wake) {
    this.state = state;
    this.range = range;
    this.backlog = backlog;
    this.position = ChangePosition.startOf(from);
    this.subscription = state.subscribe(wake);
    subscription.resume();
    subscription.add(range);
  }

  /** Returns where the next read starts. */
  public ChangePosition position() {
    return position;
  }

  /** Reads the next batch, without moving past it. */
  public ChangesResult read(int maxBytes) {
    return state.changes(
        range,
        position,
        maxBytes,
        false,
        backlog.filter(pin -> !pin.isReleased()).orElseGet(subscription::pin));
  }

  /** Moves past a batch, and gives up its history. */
  public void advanceTo(ChangePosition following) {
    position = following;
    backlog.ifPresent(pin -> pin.advanceTo(following.revision()));
    subscription.advanceTo(following.revision());
  }

  /** Pauses until the range changes. Returns false instead if there is more to read. */
  public boolean pause() {
    boolean paused = !position.isWithinRevision() && subscription.pause(position.revision());
    if (paused) {
      backlog.ifPresent(HistoryPins.Pin::close);
    }
    return paused;
  }

  /** Ends a pause, with or without a change, and skips the revisions that changed other keys. */
  public void resume() {
    position = ChangePosition.startOf(Math.max(position.revision(), subscription.resume()));
  }

  @Override
  public void close() {
    subscription.close();
  }
}
