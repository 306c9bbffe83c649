package sys.storage.raft.engine.state.keyspace.offheap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BTreeKeySerializerTest {
  private final BTreeKeySerializer serializer = new BTreeKeySerializer();

  @Test
  void aSearchGivesTheSameResultAfterAnyOtherSearch() {
    for (int size = 0; size <= 9; size++) {
      byte[][] odd = IntStream.range(0, size).mapToObj(i -> key(2 * i + 1)).toArray(byte[][]::new);
      Object node = serializer.valueArrayFromArray(odd);
      for (int earlier = 0; earlier <= 2 * size; earlier++) {
        for (int wanted = 0; wanted <= 2 * size; wanted++) {
          var _ = serializer.valueArraySearch(node, key(earlier));
          assertThat(serializer.valueArraySearch(node, key(wanted)))
              .as("%d after %d, among %d keys", wanted, earlier, size)
              .isEqualTo(Arrays.binarySearch(odd, key(wanted), Arrays::compareUnsigned));
        }
      }
    }
  }

  private static byte[] key(int number) {
    return new byte[] {(byte) number};
  }
}
