package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.CoreStatus.PeerStatus;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.StorageOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;

class TransferRetentionTest {

  private static final MemberId PEER = new MemberId("far", new UUID(1, 2));

  private final List<PeerStatus> peers = new ArrayList<>();
  private final NodeStorage storage;
  private final TransferRetention retention;
  private long nowNanos;
  private final ExportReaders exports = new ExportReaders(() -> nowNanos);
  private long lastIndex;

  TransferRetentionTest() throws IOException {
    storage =
        NodeStorage.format(
            DataDirectory.open(new MemoryDisk(), Path.of("/data"), "n0"),
            new UUID(0, 1),
            List.of(),
            HardState.INITIAL,
            new StorageOptions(8 << 10, false),
            Runnable::run);
    retention = new TransferRetention(storage, () -> peers, exports);
    advance();
  }

  /** Appends five entries, each with a snapshot and a compaction. */
  private void advance() throws IOException {
    for (int i = 0; i < 5; i++) {
      retention.update();
      long index = ++lastIndex;
      storage.write(
          List.of(
              new PersistBatch(
                  index,
                  Optional.empty(),
                  OptionalLong.empty(),
                  List.of(Entry.create(index, 1, 0, Entry.Kind.COMMAND, new byte[6_000])),
                  Optional.empty(),
                  OptionalLong.of(index - 1),
                  OptionalLong.empty(),
                  Optional.empty(),
                  OptionalLong.empty())));
      storage.save(
          new SnapshotMetadata(index, 1, 0, 1, 0, Configuration.of(List.of(PEER)), 0),
          body -> body.write(1));
    }
  }

  private void export() throws IOException {
    try (OpenSnapshotFile file = exports.track(storage.holdNewestSnapshot())) {
      exports.logRead(5, 0, true); // Another standby is up to date.
      nowNanos += 2 * ExportReaders.PATIENCE_NANOS;
      advance();
      assertThat(file.read(0, 10_000)).hasSize((int) file.metadata().sizeBytes());
    }
  }

  private boolean hasEntry(long index) {
    try {
      return !storage.log().read(index, index, 0).isEmpty();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  @Test
  void aSnapshotIsKeptUntilItsTransferEnds() throws IOException {
    peers.add(
        new PeerStatus(
            PEER,
            CoreStatus.Replication.SNAPSHOT,
            0,
            0,
            false,
            false,
            0,
            OptionalLong.of(5),
            Optional.of(new CoreStatus.Transfer(1, 2, 1, 1))));
    advance();
    assertThat(storage.snapshots().read(5, 0, 1)).hasSize(1);
    peers.clear();
    retention.update();
    assertThat(storage.snapshots().read(5, 0, 1)).isEmpty();
  }

  @Test
  void theLogAfterAnExportIsKeptUntilItsReaderHasCaughtUp() throws IOException {
    export();
    assertThat(hasEntry(5)).isTrue();
    exports.logRead(5, 4, false);
    exports.logRead(9, 1, false);
    advance();
    assertThat(List.of(hasEntry(5), hasEntry(9))).containsExactly(false, true);
    exports.logRead(10, 5, true);
    advance();
    assertThat(hasEntry(15)).isFalse();
  }

  @Test
  void theLogIsNotKeptForAReaderThatIsGone() throws IOException {
    export();
    nowNanos += ExportReaders.PATIENCE_NANOS + 1;
    advance();
    assertThat(hasEntry(6)).isFalse();
  }
}
