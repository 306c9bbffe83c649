package sys.storage.raft.engine.resources.memory;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolFilesTest {
  private static final long MORE_THAN_ANY_VOLUME = 1L << 60;

  @Test
  void aFileIsOnTheDataVolumeWhileThatHasRoom(@TempDir Path volume) throws IOException {
    var files = new SpoolFiles(volume, volume.resolve("missing"), new ProcessLimits(1, 1, 1, 2));
    SpoolFile file = files.open();

    assertThat(file.write(ByteBuffer.allocate(3), 0)).isEqualTo(3);
    assertThat(volume).isEmptyDirectory();
    files.close(file);
  }

  @Test
  void aFileOutsideTheDataVolumeIsEncrypted(@TempDir Path volume, @TempDir Path temporary)
      throws IOException {
    var files = new SpoolFiles(volume, temporary, new ProcessLimits(1, MORE_THAN_ANY_VOLUME, 1, 2));
    SpoolFile file = files.open();
    byte[] values = "a secret value;".repeat(1_000).getBytes(US_ASCII);
    var random = new Random(1);
    for (int done = 0; done < values.length; ) {
      done +=
          file.write(
              ByteBuffer.wrap(values, done, Math.min(random.nextInt(100), values.length - done)),
              done);
    }

    var stored = new byte[values.length];
    file.channel().read(ByteBuffer.wrap(stored), 0);
    assertThat(new String(stored, US_ASCII)).doesNotContain("secret");
    for (int done = 0; done < values.length; ) {
      done +=
          file.read(
              ByteBuffer.wrap(stored, done, Math.min(random.nextInt(100), values.length - done)),
              done);
    }
    assertThat(stored).isEqualTo(values);
    files.close(file);
  }
}
