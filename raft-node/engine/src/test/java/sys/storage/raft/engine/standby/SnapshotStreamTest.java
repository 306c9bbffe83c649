package sys.storage.raft.engine.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** A damaged snapshot must never reach a standby's log, where it would stop every member. */
class SnapshotStreamTest {

  private static final int HEAD_BYTES = 44;
  private static final byte[] FILE = {9, 9, 9, 1, 2, 3, 4, 5};

  private static byte[] stream() {
    var crc = new CRC32C();
    crc.update(FILE);
    return ByteBuffer.allocate(HEAD_BYTES + FILE.length + Integer.BYTES)
        .putInt(0x52535331)
        .putLong(7)
        .putLong(8)
        .putLong(9)
        .putLong(FILE.length + Integer.BYTES)
        .putLong(3)
        .put(FILE)
        .putInt((int) crc.getValue())
        .array();
  }

  private static byte[] body(byte[] stream) throws IOException {
    try (PrimaryClient.Snapshot snapshot = SnapshotStream.read(new ByteArrayInputStream(stream))) {
      return snapshot.body().readNBytes((int) snapshot.bodyBytes());
    }
  }

  @Test
  void theBodyArrivesWithoutHeaderAndChecksum() throws IOException {
    assertThat(body(stream())).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void everyFlippedBitOfTheFileIsDetected() {
    for (int at = HEAD_BYTES; at < stream().length; at++) {
      byte[] damaged = stream();
      damaged[at] ^= 1;
      assertThatThrownBy(() -> body(damaged)).hasMessageContaining("wrong checksum");
    }
  }

  @Test
  void everyEarlyEndIsDetected() {
    for (int length = 0; length < stream().length; length++) {
      byte[] cut = Arrays.copyOf(stream(), length);
      assertThatThrownBy(() -> body(cut)).isInstanceOf(IOException.class);
    }
  }
}
