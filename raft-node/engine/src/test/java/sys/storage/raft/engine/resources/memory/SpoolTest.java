package sys.storage.raft.engine.resources.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {

  private static final int FILE_BYTES = 200_000;

  /** With this heap, the buffers have 32 KiB. */
  private static final int HEAP_BYTES = 512 << 10;

  private final Path directory;
  private final MemoryAccount account;

  SpoolTest(@TempDir Path directory) {
    this.directory = directory;
    this.account = TestAccounts.of(HEAP_BYTES, FILE_BYTES, directory, MemoryAccount.PATIENCE);
  }

  @Test
  void dataComesOutInOrder() throws IOException {
    var random = new Random(1);
    try (Spool spool = account.newSpool()) {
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
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }

  @Test
  void dataWithoutRoomIsRefusedWholeAndRoomComesBack() throws IOException {
    Spool first = account.newSpool();
    first.append(ByteBuffer.allocate(FILE_BYTES - 1));
    try (Spool second = account.newSpool()) {
      ByteBuffer large = ByteBuffer.allocate(FILE_BYTES);

      assertThatThrownBy(() -> second.append(large)).hasMessageContaining("200000 bytes");
      assertThat(large.position()).isZero();
      assertThat(second.remaining()).isZero();

      first.close();
      second.append(large);
      assertThat(second.remaining()).isEqualTo(FILE_BYTES);
    }
  }

  @Test
  void withoutADirectoryTheMemoryStillTakesWhatFits() throws IOException {
    Spool spool =
        TestAccounts.of(HEAP_BYTES, FILE_BYTES, directory.resolve("none"), MemoryAccount.PATIENCE)
            .newSpool();

    spool.append(ByteBuffer.allocate(100));
    assertThatThrownBy(() -> spool.append(ByteBuffer.allocate(FILE_BYTES)))
        .hasMessageContaining("no temporary file can be written");
    assertThat(spool.remaining()).isEqualTo(100);
  }

  @Test
  void aBufferHasTheBytesOfItsSectionWhereverTheyAreStored() throws IOException {
    var bytes = new byte[100_000];
    new Random(1).nextBytes(bytes);
    int inMemory = 4_096;
    try (Spool spool = account.newSpool()) {
      spool.append(ByteBuffer.wrap(bytes, 0, inMemory));
      spool.append(ByteBuffer.wrap(bytes, inMemory, bytes.length - inMemory));
      for (int end : new int[] {5, 6, inMemory, inMemory + 1, bytes.length}) {
        try (Payload whole = spool.toPayload();
            Payload section = whole.part(5, end);
            Payload framed = section.withPrefix(Arrays.copyOf(bytes, 5))) {
          assertThat(section.toByteBuffer()).isEqualTo(ByteBuffer.wrap(bytes, 5, end - 5));
          assertThat(framed.toByteBuffer()).isEqualTo(ByteBuffer.wrap(bytes, 0, end));
        }
      }
    }
  }

  @Test
  void payloadsShareTheirBytesUntilTheLastOneIsClosed() throws IOException {
    var bytes = new byte[FILE_BYTES];
    new Random(1).nextBytes(bytes);
    Payload whole = account.hold(bytes, 0);
    Payload section = whole.part(1_000, 150_000);
    whole.close();

    try (section;
        Payload framed = section.withPrefix(Arrays.copyOfRange(bytes, 990, 1_000))) {
      assertThat(TestAccounts.usedBytes(account)).isEqualTo(FILE_BYTES);
      assertThat(framed.input().readAllBytes()).isEqualTo(Arrays.copyOfRange(bytes, 990, 150_000));
    }
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }
}
