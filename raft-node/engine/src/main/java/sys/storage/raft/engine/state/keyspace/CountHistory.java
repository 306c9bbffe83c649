package sys.storage.raft.engine.state.keyspace;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.offheap.ByteRing;

/**
 * Tells how the number of keys in a range has changed since a past revision.
 *
 * <p>The history is divided into runs of consecutive changes. Each run lists its creations and its
 * deletions in key order, so binary searches count those in a range. Only the changes before the
 * first whole run and after the last one are read one by one.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
final class CountHistory implements AutoCloseable {

  private static final int RUN_CHANGES = 4096;

  /** Limits the heap for sorting a run's keys, and keeps each offset within an {@code int}. */
  private static final int RUN_BYTES = 2 << 20;

  private final History history;
  private final ArrayDeque<Run> runs = new ArrayDeque<>();

  /** The lists of all runs. An item is the distance of a change from the start of its run. */
  private final ByteRing offsets = new ByteRing();

  /** The position of the first change that no run holds yet. */
  private long openStart;

  private int openChanges;

  /** The position up to which {@link #update} has read the history. */
  private long seen;

  /** The changes from position {@code start} to position {@code end}. */
  private record Run(long start, long end, OffsetList creations, OffsetList deletions) {}

  /** A list that begins at a position of {@link #offsets}. */
  private record OffsetList(long at, int size) {}

  private record Change(Key key, int offset) {}

  CountHistory(History history) {
    this.history = history;
    this.seen = history.startOf(history.forgotten() + 1);
    this.openStart = seen;
    update();
  }

  long memoryBytes() {
    return offsets.memoryBytes();
  }

  /** Follows the history. Must be called between appending a change and discarding that change. */
  void update() {
    while (!runs.isEmpty() && !history.holds(runs.getFirst().start())) {
      runs.removeFirst();
      offsets.dropBefore(runs.isEmpty() ? offsets.end() : runs.getFirst().creations().at());
    }
    if (!history.holds(openStart)) {
      openRun();
    }
    while (seen < history.end()) {
      seen = history.after(seen);
      openChanges++;
      if (openChanges == RUN_CHANGES || seen - openStart >= RUN_BYTES) {
        runs.add(sortRun(openStart, seen));
        openRun();
      }
    }
  }

  private void openRun() {
    openStart = seen;
    openChanges = 0;
  }

  private Run sortRun(long start, long end) {
    var creations = new ArrayList<Change>();
    var deletions = new ArrayList<Change>();
    for (long position = start; position < end; position = history.after(position)) {
      int growth = history.growthAt(position);
      if (growth != 0) {
        var change = new Change(history.keyAt(position), (int) (position - start));
        (growth > 0 ? creations : deletions).add(change);
      }
    }
    return new Run(start, end, storeSorted(creations), storeSorted(deletions));
  }

  private OffsetList storeSorted(List<Change> changes) {
    changes.sort((one, other) -> one.key().compareTo(other.key()));
    ByteBuffer bytes = ByteBuffer.allocate(changes.size() * Integer.BYTES);
    changes.forEach(change -> bytes.putInt(change.offset()));
    var list = new OffsetList(offsets.end(), changes.size());
    offsets.append(bytes.array(), bytes.capacity());
    return list;
  }

  /**
   * Returns the creations minus the deletions in a range that is not inverted.
   *
   * @param revision only later changes count. The history must hold all of them
   */
  long growthAfter(long revision, KeyRange range) {
    long from = history.startOf(revision + 1);
    long unread = Math.max(from, openStart);
    long growth = growthBetween(unread, history.end(), range);
    for (Run run : runs.reversed()) {
      if (run.start() < from) {
        break;
      }
      growth += count(run, run.creations(), range) - count(run, run.deletions(), range);
      unread = run.start();
    }
    return growth + growthBetween(from, unread, range);
  }

  private long growthBetween(long from, long to, KeyRange range) {
    long total = 0;
    for (long position = from; position < to; position = history.after(position)) {
      int growth = history.growthAt(position);
      if (growth != 0 && range.contains(history.keyAt(position))) {
        total += growth;
      }
    }
    return total;
  }

  private int count(Run run, OffsetList list, KeyRange range) {
    return range.to().map(to -> countBelow(run, list, to)).orElse(list.size())
        - range.from().map(from -> countBelow(run, list, from)).orElse(0);
  }

  private int countBelow(Run run, OffsetList list, Key bound) {
    int low = 0;
    int high = list.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      long offset = offsets.number(list.at() + (long) middle * Integer.BYTES, Integer.BYTES);
      if (history.keyAt(run.start() + offset).compareTo(bound) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  @Override
  public void close() {
    offsets.close();
  }
}
