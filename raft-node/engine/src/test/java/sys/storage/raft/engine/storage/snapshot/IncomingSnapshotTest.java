package sys.storage.raft.engine.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.core.log.SnapshotMetadata;

class IncomingSnapshotTest {
  @Test
  void theLastFsyncHasLittleToWrite() throws IOException {
    var disk = new MemoryDisk();
    try (var incoming =
        IncomingSnapshot.begin(disk, Path.of("/data/file"), SnapshotMetadata.NONE)) {
      for (int i = 0; i < 5; i++) {
        incoming.append(new byte[1 << 20]);
      }

      assertThat(disk.unsyncedSectors().size() * 512).isLessThan(2 << 20);
    }
  }
}
