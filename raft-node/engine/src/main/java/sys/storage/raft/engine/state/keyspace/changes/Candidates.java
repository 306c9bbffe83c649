package sys.storage.raft.engine.state.keyspace.changes;

import java.util.List;
import java.util.PriorityQueue;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;

/**
 * The changes in the history that may concern a range. For a range of few keys, it follows each
 * key's own list of changes, so that a watch does not pay for the changes of other keys.
 */
@FunctionalInterface
interface Candidates {

  /** Reading so little history is cheaper than looking for keys. */
  int SHORT_HISTORY_BYTES = 16 << 10;

  /** Looking at a record costs about as much as reading this much history. */
  int HISTORY_BYTES_PER_RECORD = 512;

  int MOST_RECORDS = 2 * History.SLICE_CHANGES;

  /** Returns the first candidate from a position on, or the history's end. Positions must grow. */
  long from(long position);

  static Candidates of(Keyspace keyspace, KeyRange range, ChangePosition first) {
    Candidates all = position -> position;
    History history = keyspace.history();
    long start = history.startOf(first.revision()) + first.offset();
    long pending = history.end() - start;
    if (pending <= SHORT_HISTORY_BYTES || range.contains(history.keyAt(start))) {
      return all;
    }
    int most = (int) Math.min(MOST_RECORDS, pending / HISTORY_BYTES_PER_RECORD);
    return keyspace
        .firstChangesSince(first.revision(), range, most)
        .map(heads -> following(heads, history))
        .orElse(all);
  }

  private static Candidates following(List<Long> heads, History history) {
    var next = new PriorityQueue<>(heads);
    return position -> {
      while (!next.isEmpty() && next.element() < position) {
        long later = history.nextOf(next.remove());
        if (later != HistoryRecord.NONE) {
          next.add(later);
        }
      }
      return next.isEmpty() ? history.end() : next.element();
    };
  }
}
