package sys.storage.raft.node.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {

  private static final int LIMIT = 200_000;

  private final Path directory;

  SpoolTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void whatGoesInComesOutInOrder() throws IOException {
    var space = new SpoolBudget(directory, LIMIT, LIMIT);
    var random = new Random(1);
    try (var spool = new Spool(space)) {
      byte next = 0;
      byte expected = 0;
      for (int round = 0; round < 200; round++) {
        byte[] in = new byte[random.nextInt(2_000)];
        for (int i = 0; i < in.length; i++) {
          in[i] = next++;
        }
        spool.append(ByteBuffer.wrap(in));
        ByteBuffer out = ByteBuffer.allocate(random.nextInt(2_000));
        spool.read(out);
        out.flip();
        while (out.hasRemaining()) {
          assertThat(out.get()).isEqualTo(expected++);
        }
      }
      assertThat(spool.remaining() & 0xFF).isEqualTo((next - expected) & 0xFF);
    }
  }

  @Test
  void whatFindsNoRoomIsRefusedWholeAndRoomComesBack() throws IOException {
    var space = new SpoolBudget(directory, LIMIT, LIMIT);
    var first = new Spool(space);
    first.append(ByteBuffer.allocate(LIMIT - 1));
    var second = new Spool(space);
    ByteBuffer large = ByteBuffer.allocate(Spool.MEMORY_BYTES + 1);

    assertThatThrownBy(() -> second.append(large)).hasMessageContaining("200000 bytes");
    assertThat(large.position()).isZero();
    assertThat(second.remaining()).isZero();

    first.close();
    second.append(large);
    assertThat(second.remaining()).isEqualTo(Spool.MEMORY_BYTES + 1);
    second.close();
  }

  @Test
  void withoutAFolderLittleStillFits() throws IOException {
    var spool = new Spool(new SpoolBudget(directory.resolve("none"), LIMIT, LIMIT));

    spool.append(ByteBuffer.allocate(100));
    assertThatThrownBy(() -> spool.append(ByteBuffer.allocate(LIMIT)))
        .isInstanceOf(IOException.class);
    assertThat(spool.remaining()).isEqualTo(100);
  }
}
