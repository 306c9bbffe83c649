package sys.storage.raft.engine.state.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Ranges of permissions that overlap and touch, against a look at each key. */
class KeyRangesTest {

  private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

  /** All keys of up to two letters, and what stands between them. */
  private static List<ByteString> universe() {
    var keys = new ArrayList<ByteString>();
    for (String first : List.of("a", "b", "c", "d")) {
      keys.add(ByteString.copyFromUtf8(first));
      for (String second : List.of("\0", "a", "b", "\u007f")) {
        keys.add(ByteString.copyFromUtf8(first + second));
      }
    }
    return keys;
  }

  private static Set<ByteString> keys(List<ByteString> universe, ByteString key, ByteString end) {
    var order = ByteString.unsignedLexicographicalComparator();
    var found = new HashSet<ByteString>();
    for (ByteString each : universe) {
      boolean isIn =
          end.isEmpty()
              ? each.equals(key)
              : order.compare(key, each) <= 0
                  && (end.equals(TO_THE_END) || order.compare(each, end) < 0);
      if (isIn) {
        found.add(each);
      }
    }
    return found;
  }

  @Test
  void aRangeIsCoveredWhenEachOfItsKeysIs() {
    List<ByteString> universe = universe();
    var random = new Random(1);
    int covered = 0;
    for (int round = 0; round < 3_000; round++) {
      var ranges = new KeyRanges();
      var permitted = new HashSet<ByteString>();
      for (int i = random.nextInt(5); i >= 0; i--) {
        ByteString key = universe.get(random.nextInt(universe.size()));
        ByteString end = end(universe, random);
        ranges.add(key, end);
        permitted.addAll(keys(universe, key, end));
      }
      ByteString key = universe.get(random.nextInt(universe.size()));
      ByteString end = end(universe, random);
      Set<ByteString> asked = keys(universe, key, end);
      if (ranges.cover(key, end)) {
        covered++;
        assertThat(permitted).containsAll(asked);
      } else if (end.isEmpty()) {
        assertThat(permitted).doesNotContain(key);
      }
    }
    assertThat(covered).isGreaterThan(500);
  }

  /** Permissions that touch are one: neither leaves a key between them out. */
  @Test
  void rangesThatTouchAreOne() {
    var ranges = new KeyRanges();
    ranges.add(bytes("a"), bytes("b"));
    ranges.add(bytes("c"), bytes("d"));
    assertThat(ranges.cover(bytes("a"), bytes("d"))).isFalse();
    ranges.add(bytes("b"), bytes("c"));
    assertThat(ranges.cover(bytes("a"), bytes("d"))).isTrue();
    assertThat(ranges.cover(bytes("a"), TO_THE_END)).isFalse();
    ranges.add(bytes("ca"), TO_THE_END);
    assertThat(ranges.cover(bytes("a"), TO_THE_END)).isTrue();
    assertThat(ranges.cover(bytes("a"), ByteString.EMPTY)).isTrue();
    assertThat(ranges.cover(bytes("A"), ByteString.EMPTY)).isFalse();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static ByteString end(List<ByteString> universe, Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> ByteString.EMPTY;
      case 1 -> TO_THE_END;
      default -> universe.get(random.nextInt(universe.size()));
    };
  }
}
