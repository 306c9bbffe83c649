package sys.storage.raft.engine.state.read;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangeReader;
import sys.storage.raft.engine.state.keyspace.changes.ChangeSubscriptions;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.Timeline;
import sys.storage.raft.engine.state.settings.SkippedRevisions;

/**
 * The changes of keys, as watches read them.
 *
 * <p>Any thread may call these methods, but an event loop may call only those that never block.
 */
public interface ReadableChanges {

  /** The oldest revision from which a new watch can start. */
  long firstWatched();

  /**
   * Keeps the changes from a revision on for a watch, which must close the pin.
   *
   * @param from empty for the next revision
   * @return a released pin if the revision is already compacted
   */
  HistoryPins.Pin pinChanges(OptionalLong from);

  /**
   * Returns a batch of the changes in a range; see {@link ChangeReader#read}.
   *
   * @param pin lets the reader see compacted changes that were kept for it
   */
  ChangesResult changes(
      KeyRange range, ChangePosition from, int maxBytes, boolean withBefore, HistoryPins.Pin pin);

  /** See {@link ChangeSubscriptions#add}. The caller must close the result. */
  ChangeSubscriptions.Subscription subscribe(Runnable wake);

  /**
   * Returns the last {@linkplain SkippedRevisions skipped revision}, if the history begins there.
   */
  OptionalLong lastSkipped();

  /** The range of each open watch of this member. */
  List<KeyRange> watchedRanges();

  /** The times of the recent revisions. Only a member that serves clients has them. */
  Optional<Timeline> timeline();
}
