package sys.storage.raft.engine.state.keyspace.changes;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins.Pin;

/**
 * Wakes a reader of the history only when one of its key ranges has changed. A reader that is
 * paused costs a write nothing, and keeps no history. Thread-safe.
 */
public final class ChangeSubscriptions {

  private final HistoryPins pins;
  private final RangeIndex<Subscription> index = new RangeIndex<>();
  private final Set<Subscription> all = new LinkedHashSet<>();

  /** The first revision that has not been compared with the subscribed ranges yet. */
  private long undispatched = 1;

  /** Keeps that revision for the readers that it will wake. Released while there is no reader. */
  private Pin kept;

  public ChangeSubscriptions(HistoryPins pins) {
    this.pins = pins;
    this.kept = pins.released();
  }

  /**
   * Creates a subscription that is paused and has no ranges.
   *
   * @param wake tells the reader to {@linkplain Subscription#resume resume}. Runs on the apply
   *     thread, so it must be quick
   */
  public synchronized Subscription add(Runnable wake) {
    var subscription = new Subscription(wake);
    all.add(subscription);
    keepUndispatched();
    return subscription;
  }

  /**
   * Wakes the readers that the new revisions concern. Runs on the apply thread.
   *
   * @param replaced whether the keyspace has been replaced since the previous call
   */
  public synchronized void dispatch(Keyspace keyspace, boolean replaced) {
    History history = keyspace.history();
    if (replaced || undispatched <= history.forgotten()) {
      all.forEach(Subscription::wakeUp);
    } else if (!all.isEmpty()) {
      for (; undispatched <= keyspace.revision(); undispatched++) {
        history.forEachSpan(
            undispatched,
            (first, last) -> index.forEachOverlapping(first, last, Subscription::wakeUp));
      }
    }
    undispatched = keyspace.revision() + 1;
    keepUndispatched();
  }

  public synchronized List<KeyRange> ranges() {
    return all.stream().flatMap(it -> it.ranges.stream()).map(RangeIndex.Node::range).toList();
  }

  private void keepUndispatched() {
    if (all.isEmpty()) {
      if (!kept.isReleased()) {
        kept.close();
      }
    } else if (kept.revision() > undispatched) {
      kept.close();
      kept = pins.add(undispatched);
    } else {
      kept.advanceTo(undispatched);
    }
  }

  /**
   * The ranges of one reader. The reader resumes, reads the history up to the newest revision, and
   * pauses. Only a reader that has resumed may add a range.
   */
  public final class Subscription implements AutoCloseable {
    private final Runnable wake;
    private final Set<RangeIndex.Node<Subscription>> ranges = new HashSet<>(2);
    private boolean paused = true;

    /** No revision from the last pause up to this one, exclusively, concerns the reader. */
    private long resumesAt;

    private volatile Pin pin = pins.released();

    private Subscription(Runnable wake) {
      this.wake = wake;
    }

    /** Adds a range, and returns the action that removes the range again. */
    public Runnable add(KeyRange range) {
      synchronized (ChangeSubscriptions.this) {
        RangeIndex.Node<Subscription> node = index.add(range, this);
        ranges.add(node);
        return () -> remove(node);
      }
    }

    private void remove(RangeIndex.Node<Subscription> node) {
      synchronized (ChangeSubscriptions.this) {
        if (ranges.remove(node)) {
          index.remove(node);
        }
      }
    }

    private void wakeUp() {
      if (paused) {
        endPause();
        wake.run();
      }
    }

    private void endPause() {
      paused = false;
      resumesAt = undispatched;
      pin = pins.add(undispatched);
    }

    /** Ends a pause, and returns a revision before which nothing changed during the last pause. */
    public long resume() {
      synchronized (ChangeSubscriptions.this) {
        if (paused) {
          endPause();
        }
        return resumesAt;
      }
    }

    /** Returns the pin with which a reader that has resumed reads the history. */
    public Pin pin() {
      return pin;
    }

    /** Gives up the changes before a revision. Pins the later ones again if the pin was lost. */
    public void advanceTo(long next) {
      if (pin.isReleased()) {
        pin = pins.add(next);
      } else {
        pin.advanceTo(next);
      }
    }

    /**
     * Pauses the reader until one of its ranges changes.
     *
     * @param next the first revision that the reader has not read
     * @return false if the reader must read on, because that revision already exists
     */
    public boolean pause(long next) {
      synchronized (ChangeSubscriptions.this) {
        paused = next >= undispatched;
        if (paused) {
          pin.close();
        }
        return paused;
      }
    }

    @Override
    public void close() {
      synchronized (ChangeSubscriptions.this) {
        ranges.forEach(index::remove);
        ranges.clear();
        all.remove(this);
        pin.close();
        keepUndispatched();
      }
    }
  }
}
