package sys.storage.raft.engine.state.keyspace.offheap;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import sys.storage.raft.engine.state.command.Key;

@Tag("long")
final class KeyIndexTest {

  /** Long keys: so few of them leave enough behind for new trees. */
  private static final int KEY_BYTES = 2_000;

  private static final int LIVING = 200;

  /** Keys come at the end and at random places, and go from the start and from random ones. */
  @Property(tries = 3)
  void equalsAMapWhileTreesAreReplaced(@ForAll long seed) {
    var random = new Random(seed);
    var expected = new TreeMap<Key, Integer>();
    long most = 0;
    boolean shrank = false;
    try (var index = new KeyIndex(new KeyTree(), 0, 0)) {
      for (int i = 0; i < 6_000; i++) {
        Key added = key(i % 10 == 0 ? random.nextInt(1 + i) : i, random.nextInt());
        if (expected.putIfAbsent(added, i) == null) {
          index.add(added.bytes(), i);
        }
        if (expected.size() > LIVING) {
          Key removed =
              i % 3 == 0 ? expected.firstKey() : expected.ceilingKey(key(random.nextInt(i), 0));
          if (removed != null) {
            assertThat(index.remove(removed.bytes()))
                .isEqualTo(OptionalInt.of(requireNonNull(expected.remove(removed))));
            assertThat(index.get(removed.bytes())).isEmpty();
          }
        }
        shrank |= index.memoryBytes() < most / 2;
        most = Math.max(most, index.memoryBytes());
        Key from = key(random.nextInt(1 + i), 0);
        assertThat(take(index.from(from.bytes(), true)))
            .isEqualTo(take(expected.tailMap(from, true)));
      }
      expected.forEach(
          (key, number) -> assertThat(index.get(key.bytes())).isEqualTo(OptionalInt.of(number)));
      assertThat(shrank).as("a tree was replaced").isTrue();
      assertThat(most).isLessThan(5 * (long) expected.size() * KEY_BYTES + (3 << 20));
    }
  }

  /** Short keys, of which the index remembers the last ones. */
  @Property(tries = 3)
  void aKeyThatWentAndCameHasItsNewNumber(@ForAll long seed) {
    var random = new Random(seed);
    var expected = new TreeMap<Key, Integer>();
    try (var index = new KeyIndex(new KeyTree(), 0, 0)) {
      for (int i = 0; i < 50_000; i++) {
        Key key = Key.of(Integer.toString(random.nextInt(2_000)).getBytes(StandardCharsets.UTF_8));
        OptionalInt found = index.get(key.bytes());
        assertThat(found)
            .isEqualTo(
                expected.containsKey(key)
                    ? OptionalInt.of(expected.get(key))
                    : OptionalInt.empty());
        if (found.isEmpty()) {
          index.add(key.bytes(), i);
          expected.put(key, i);
        } else if (random.nextBoolean()) {
          index.remove(key.bytes());
          expected.remove(key);
        }
      }
    }
  }

  /**
   * The tree has more nodes than its store keeps on the heap, so changed nodes are written back.
   */
  @Property(tries = 2)
  void keepsEveryKeyOfALargeTree(@ForAll long seed) {
    var random = new Random(seed);
    var expected = new TreeMap<Key, Integer>();
    try (var index = new KeyIndex(new KeyTree(), 0, 0)) {
      for (int i = 0; i < 100_000; i++) {
        Key key =
            Key.of("%d/%08d".formatted(random.nextInt(1_000), i).getBytes(StandardCharsets.UTF_8));
        index.add(key.bytes(), i);
        expected.put(key, i);
      }
      assertThat(index.from(new byte[0], true))
          .toIterable()
          .map(Map.Entry::getValue)
          .isEqualTo(List.copyOf(expected.values()));
    }
  }

  private static Key key(int order, int more) {
    byte[] bytes =
        Arrays.copyOf("%08d-%d".formatted(order, more).getBytes(StandardCharsets.UTF_8), KEY_BYTES);
    return Key.of(bytes);
  }

  private static List<Integer> take(Iterator<Map.Entry<byte[], Integer>> entries) {
    var numbers = new ArrayList<Integer>();
    while (entries.hasNext() && numbers.size() < 30) {
      numbers.add(entries.next().getValue());
    }
    return numbers;
  }

  private static List<Integer> take(Map<Key, Integer> map) {
    return map.values().stream().limit(30).toList();
  }
}
