package sys.storage.raft.engine.admin.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.format.SnapshotBodyStart;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;

class ExportedSnapshotTest {

  private static final int BODY_AT = 40;
  private static final int SECRET_AT = BODY_AT + SnapshotBodyStart.BYTES;
  private static final int SECRET_END = SECRET_AT + 32;

  private final MemoryDisk disk = new MemoryDisk();
  private int reads;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 300_000})
  void theExportHasNoSecretAndAMatchingChecksum(int bytesAfterSecret) throws IOException {
    byte[] stored = file(bytesAfterSecret);
    byte[] expected = stored.clone();
    Arrays.fill(expected, SECRET_AT, SECRET_END, (byte) 0);

    assertThat(export(stored)).isEqualTo(withChecksum(expected));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, SECRET_AT, SECRET_END, SECRET_END + 100})
  void theNewChecksumHidesNoDamage(int damagedAt) throws IOException {
    byte[] stored = file(100);
    stored[damagedAt] ^= 1;

    byte[] exported = export(stored);

    assertThat(exported).isNotEqualTo(withChecksum(exported));
  }

  @Test
  void openingAnExportDoesNotReadTheWholeFile() throws IOException {
    disk.setFault(
        new MemoryDisk.Fault() {
          @Override
          public void before(MemoryDisk.Call call) {}

          @Override
          public void beforeReading(MemoryDisk.Call call) {
            reads++;
          }
        });

    open(file(2 << 20)).close();

    assertThat(reads).isBetween(1, 5);
  }

  private static byte[] file(int bytesAfterSecret) {
    var bytes = new byte[SECRET_END + bytesAfterSecret + Integer.BYTES];
    new Random(1).nextBytes(bytes);
    ByteBuffer.wrap(bytes).putInt(BODY_AT, SnapshotBody.version(FeatureLevel.HIGHEST));
    return withChecksum(bytes);
  }

  private static byte[] withChecksum(byte[] bytes) {
    int covered = bytes.length - Integer.BYTES;
    var crc = new CRC32C();
    crc.update(bytes, 0, covered);
    byte[] result = bytes.clone();
    ByteBuffer.wrap(result).putInt(covered, (int) crc.getValue());
    return result;
  }

  private byte[] export(byte[] stored) throws IOException {
    try (ExportedSnapshot snapshot = open(stored)) {
      return snapshot.read(0, stored.length);
    }
  }

  private ExportedSnapshot open(byte[] stored) throws IOException {
    disk.createDirectories(Path.of("/data"));
    DiskFile file = disk.create(Path.of("/data/snapshot"));
    file.write(ByteBuffer.wrap(stored), 0);
    var metadata =
        new SnapshotMetadata(1, 1, 0, 0, 0, SnapshotMetadata.NONE.configuration(), stored.length);
    return ExportedSnapshot.of(new OpenSnapshotFile(metadata, file, BODY_AT), true);
  }
}
