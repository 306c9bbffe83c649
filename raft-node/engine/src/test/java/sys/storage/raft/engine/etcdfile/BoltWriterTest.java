package sys.storage.raft.engine.etcdfile;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoltWriterTest {
  private final Path path;

  BoltWriterTest(@TempDir Path directory) {
    path = directory.resolve("db");
  }

  private static byte[] padded(int number, int bytes) {
    return Arrays.copyOf(Ints.toByteArray(number), bytes);
  }

  private void write(int count, int keyBytes, int valueBytes) throws IOException {
    try (FileChannel channel = FileChannel.open(path, CREATE, WRITE)) {
      var writer = new BoltWriter(channel);
      BoltWriter.Tree bucket = writer.bucket("b");
      for (int i = 0; i < count; i++) {
        bucket.put(padded(i, keyBytes), padded(-i, valueBytes));
      }
      writer.finish();
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 4, 4", "1, 4, 0", "2, 4, 4060", "3, 17, 100000", "1000, 17, 900", "200, 3000, 4"})
  void treesOfEveryDepthAreReadBack(int count, int keyBytes, int valueBytes) throws IOException {
    write(count, keyBytes, valueBytes);

    var read = new AtomicInteger();
    try (BoltFile file = BoltFile.open(path)) {
      assertThat(file.has("b")).isTrue();
      file.forEach(
          "b",
          entry -> {
            int i = read.getAndIncrement();
            assertThat(file.key(entry)).isEqualTo(padded(i, keyBytes));
            assertThat(file.value(entry).readAllBytes()).isEqualTo(padded(-i, valueBytes));
          });
    }
    assertThat(read).hasValue(count);
  }

  @Test
  void valuesOfHalfAPageDoNotDoubleTheFile() throws IOException {
    write(500, 17, 2_048);

    assertThat(Files.size(path)).isLessThan(500 * 2_500);
  }
}
