package sys.storage.raft.engine.state.keyspace.changes;

import java.util.ArrayList;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;

/** Reads the history of a keyspace as events, in batches of limited size. */
public final class ChangeReader {

  private ChangeReader() {}

  /**
   * Returns a batch of the events in a range. A batch consists of whole revisions within the size
   * limit. A revision that is too large for that gets batches of its own.
   *
   * @param from a position that the history still holds
   * @param maxBytes the size limit, which the last event of a large revision's batch may exceed
   * @param withBefore whether the events include the previous version of the key
   */
  public static ChangesResult.Events read(
      Keyspace keyspace, KeyRange range, ChangePosition from, int maxBytes, boolean withBefore) {
    History history = keyspace.history();
    var events = new ArrayList<ChangeEvent>();
    long bytes = 0;
    int looked = 0;
    Candidates candidates = Candidates.of(keyspace, range, from);
    for (long revision = from.revision(); revision <= keyspace.revision(); ) {
      boolean first = revision == from.revision();
      int earlierEvents = events.size();
      long start = history.startOf(revision);
      long end = history.startOf(revision + 1);
      long position =
          candidates.from(
              history.mayTouch(revision, range) ? start + (first ? from.offset() : 0) : end);
      for (; position < end && bytes <= maxBytes && looked < History.SLICE_CHANGES; looked++) {
        ChangeEvent event = history.recentEvents().find(position, withBefore);
        Key key = event == null ? history.keyAt(position) : event.key();
        if (range.contains(key)) {
          if (event == null) {
            event = event(keyspace, key, position, withBefore);
            history.recentEvents().keep(position, withBefore, event);
          }
          events.add(event);
          bytes += event.bytes();
        }
        position = candidates.from(history.after(position));
      }
      boolean overflows = position < end || bytes > maxBytes;
      if (overflows && !first) {
        return new ChangesResult.Events(events.subList(0, earlierEvents), revision);
      }
      if (position < end) {
        return new ChangesResult.Events(events, new ChangePosition(revision, position - start));
      }
      if (overflows || from.isWithinRevision()) {
        return new ChangesResult.Events(events, revision + 1);
      }
      revision = position < history.end() ? history.revisionAt(position) : Long.MAX_VALUE;
    }
    return new ChangesResult.Events(events, Math.max(from.revision(), keyspace.revision() + 1));
  }

  private static ChangeEvent event(Keyspace keyspace, Key key, long position, boolean withBefore) {
    History history = keyspace.history();
    Optional<KeyValue> before = withBefore ? history.at(position).before() : Optional.empty();
    if (history.isDeletion(position)) {
      return new ChangeEvent.Deleted(key, history.revisionAt(position), before);
    }
    long next = history.nextOf(position);
    Optional<KeyValue> written =
        next == HistoryRecord.NONE ? keyspace.get(key) : history.at(next).before();
    return new ChangeEvent.Written(written.orElseThrow(), before);
  }
}
