package sys.storage.raft.engine.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.seeds.TestSeed;

class ExternalSortTest {

  /** The largest count makes more runs than one merge takes. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100, 3_000})
  void recordsComeOutInUnsignedOrder(int count, @TempDir Path directory) throws IOException {
    var random = new Random(TestSeed.ofCase(count));
    var added = new ArrayList<String>();
    var drained = new ArrayList<String>();
    try (var file = new ScratchFile(directory)) {
      var sort = new ExternalSort(file, 200);
      for (int i = 0; i < count; i++) {
        byte[] record = new byte[i == 50 ? 20_000 : random.nextInt(20)];
        random.nextBytes(record);
        sort.add(record);
        added.add(HexFormat.of().formatHex(record));
      }
      sort.drain(record -> drained.add(HexFormat.of().formatHex(record)));
    }

    assertThat(drained).isEqualTo(added.stream().sorted().toList());
  }
}
