package sys.storage.raft.engine.state.keyspace.offheap;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

final class OffHeapBlockStoreTest {

  private static final int SEGMENT_BYTES = 2_000;

  private static final int PAGE_OF_NUMBERS_BYTES = 32 << 10;

  /** Sizes shift all the time, from far below a segment to above one. */
  @Property(tries = 20)
  void keepsWhatWasWrittenAndLittleElse(@ForAll long seed) {
    var random = new Random(seed);
    Map<Integer, byte[]> expected = new HashMap<>();
    List<Integer> numbers = new ArrayList<>();
    long live = 0;
    try (var blocks = new OffHeapBlockStore(SEGMENT_BYTES)) {
      for (int i = 0; i < 3_000; i++) {
        byte[] bytes = new byte[random.nextInt(1 + random.nextInt(i % 1_000 < 500 ? 100 : 3_000))];
        random.nextBytes(bytes);
        int choice = random.nextInt(10);
        if (numbers.isEmpty() || choice < (i % 2_000 < 1_000 ? 5 : 1)) {
          int number = blocks.add(bytes, bytes.length);
          assertThat(expected.put(number, bytes)).isNull();
          numbers.add(number);
          live += bytes.length + 8;
        } else if (choice < 8) {
          int number = numbers.get(random.nextInt(numbers.size()));
          blocks.set(number, bytes, bytes.length);
          live += bytes.length - expected.put(number, bytes).length;
        } else {
          int number = numbers.remove(/* index */ random.nextInt(numbers.size()));
          blocks.remove(number);
          live -= requireNonNull(expected.remove(number)).length + 8;
        }
        assertThat(blocks.memoryBytes())
            .isBetween(live, live * 3 / 2 + 8 * SEGMENT_BYTES + 3 * PAGE_OF_NUMBERS_BYTES);
        if (!numbers.isEmpty()) {
          int number = numbers.get(random.nextInt(numbers.size()));
          assertThat(blocks.get(number)).isEqualTo(expected.get(number));
        }
      }
      expected.forEach((number, bytes) -> assertThat(blocks.get(number)).isEqualTo(bytes));
    }
  }

  @Test
  void aRemovedBlockOrClosedStoreCannotBeRead() {
    var blocks = new OffHeapBlockStore(SEGMENT_BYTES);
    int small = blocks.add(new byte[10], 10);
    int large = blocks.add(new byte[5_000], 5_000);
    int removed = blocks.add(new byte[10], 10);
    blocks.remove(removed);
    assertThatThrownBy(() -> blocks.get(removed))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("removed");
    blocks.close();
    blocks.close();
    for (int number : new int[] {small, large}) {
      assertThatThrownBy(() -> blocks.get(number)).isInstanceOf(IllegalStateException.class);
    }
  }
}
