package sys.storage.raft.engine.state.keyspace.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;

class RangeIndexTest {

  private static Key key(int number) {
    return Key.of("%05d".formatted(number));
  }

  private static Optional<Key> bound(Random random, int number) {
    return random.nextInt(20) == 0 ? Optional.empty() : Optional.of(key(number));
  }

  @Test
  void findsTheSameRangesAsAScanOfAllRanges() {
    var random = new Random(1);
    var index = new RangeIndex<KeyRange>();
    var nodes = new ArrayList<RangeIndex.Node<KeyRange>>();
    var ranges = new ArrayList<KeyRange>();
    for (int step = 0; step < 3_000; step++) {
      int from = random.nextInt(100);
      if (random.nextInt(9) < 5 || nodes.isEmpty()) {
        ranges.add(
            random.nextBoolean()
                ? KeyRange.of(key(from))
                : new KeyRange(bound(random, from), bound(random, from + 1 + random.nextInt(10))));
        nodes.add(index.add(ranges.getLast(), ranges.getLast()));
      } else {
        int removed = random.nextInt(nodes.size());
        index.remove(nodes.remove(removed));
        ranges.remove(removed);
      }

      Key first = key(from);
      Key last = key(from + random.nextInt(3));
      var found = new ArrayList<KeyRange>();
      index.forEachOverlapping(first, last, found::add);

      assertThat(found)
          .containsExactlyInAnyOrderElementsOf(
              ranges.stream().filter(it -> it.overlaps(first, last)).toList());
    }
  }

  /** An unbalanced tree would overflow the stack. */
  @Test
  void takesManyRangesInAscendingOrder() {
    var index = new RangeIndex<Integer>();
    IntStream.range(0, 90_000)
        .forEach(number -> index.add(KeyRange.withPrefix(key(number)), number));
    var found = new ArrayList<Integer>();

    index.forEachOverlapping(key(89_999), key(89_999), found::add);

    assertThat(found).containsExactly(89_999);
  }
}
