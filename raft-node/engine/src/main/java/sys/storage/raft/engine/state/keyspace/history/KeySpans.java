package sys.storage.raft.engine.state.keyspace.history;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import sys.storage.raft.engine.state.command.Key;

/**
 * Describes any number of keys by a few ranges that cover them. The ranges are divided where
 * neighbouring keys have the least in common, so that they leave out the directories in between.
 * Not thread-safe.
 */
public final class KeySpans {

  private static final int MOST_GAPS = 32;

  /** The space between two neighbouring keys, and the length of their common prefix. */
  private record Gap(Key below, Key above, int common) {}

  /** The narrowest comes first. */
  private final PriorityQueue<Gap> gaps =
      new PriorityQueue<>(Comparator.comparingInt(Gap::common).reversed());

  private Optional<Key> first = Optional.empty();
  private Optional<Key> last = Optional.empty();

  /** Adds a key that is greater than all earlier ones. */
  public void add(Key key) {
    if (last.isEmpty()) {
      first = Optional.of(key);
    } else {
      int common = Arrays.mismatch(last.get().bytes(), key.bytes());
      if (gaps.size() < MOST_GAPS || common < gaps.element().common()) {
        gaps.add(new Gap(last.get(), key, common));
      }
      if (gaps.size() > MOST_GAPS) {
        gaps.remove();
      }
    }
    last = Optional.of(key);
  }

  /** Returns closed ranges. */
  RangeSet<Key> ranges() {
    RangeSet<Key> covered = TreeRangeSet.create();
    first.ifPresent(lowest -> covered.add(Range.closed(lowest, last.orElseThrow())));
    gaps.forEach(gap -> covered.remove(Range.open(gap.below(), gap.above())));
    return covered;
  }
}
