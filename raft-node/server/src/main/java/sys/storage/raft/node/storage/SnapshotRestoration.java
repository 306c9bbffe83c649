package sys.storage.raft.node.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.node.directory.DataDirectory;
import sys.storage.raft.node.directory.NewClusterDecision;
import sys.storage.raft.node.disk.Disk;
import sys.storage.raft.node.snapshot.FirstSnapshot;
import sys.storage.raft.node.snapshot.Progress;
import sys.storage.raft.node.snapshot.SnapshotContent;

/**
 * Makes a blank directory one of a member that has the state of a snapshot, and decides that it is
 * the only voter of a new cluster: {@link NewClusterFounding} does the rest at its first start.
 * After a crash the directory is still blank, and the same can be done again.
 */
public final class SnapshotRestoration {

  private static final String ARRIVING = "arriving-backup.tmp";

  private final DataDirectory directory;
  private final FirstSnapshot snapshot;
  private final UUID newClusterId;
  private final OptionalLong operatorEpoch;

  /**
   * @throws IOException when the directory belongs to a cluster
   */
  public SnapshotRestoration(DataDirectory directory) throws IOException {
    this(directory, UUID.randomUUID(), OptionalLong.empty());
  }

  /**
   * @param newClusterId must never have been used before
   * @param operatorEpoch of the operator that asks for it: the new cluster obeys none before it;
   *     empty: that of the snapshot
   * @throws IOException when the directory belongs to a cluster
   */
  public SnapshotRestoration(DataDirectory directory, UUID newClusterId, OptionalLong operatorEpoch)
      throws IOException {
    if (directory.clusterId().isPresent()) {
      throw new IOException(
          "%s already belongs to a cluster: specify an empty directory"
              .formatted(directory.root()));
    }
    this.directory = directory;
    this.snapshot = new FirstSnapshot(directory.disk(), directory.snapshotDirectory());
    this.newClusterId = newClusterId;
    this.operatorEpoch = operatorEpoch;
  }

  /** Where a file is kept that is being brought to a blank node. */
  public static Path arriving(DataDirectory directory) {
    return directory.root().resolve(ARRIVING);
  }

  /**
   * Clears away what a restoration has left that was not finished: a blank node starts as if
   * nothing had been.
   */
  public static void forgetUnfinished(DataDirectory directory) throws IOException {
    Disk disk = directory.disk();
    disk.delete(arriving(directory));
    if (directory.clusterId().isEmpty()) {
      if (directory.newClusterDecision().isPresent()) {
        directory.forgetNewClusterDecision();
      }
      if (disk.exists(directory.snapshotDirectory())) {
        for (String name : disk.list(directory.snapshotDirectory())) {
          disk.delete(directory.snapshotDirectory().resolve(name));
        }
      }
    }
  }

  /**
   * Goes on with the snapshot of another cluster.
   *
   * @param bytes with which the file begins and that are the snapshot
   * @return what the snapshot stands for
   * @throws IOException when the file is damaged
   */
  public SnapshotMetadata restore(Path file, long bytes, Progress progress) throws IOException {
    FirstSnapshot.Adopted adopted = snapshot.adopt(file, bytes, progress);
    found(adopted.clusterId(), adopted.metadata());
    return adopted.metadata();
  }

  /** Goes on with what another store held. */
  public void restore(SnapshotContent content) throws IOException {
    UUID clusterId = UUID.randomUUID(); // Of a cluster that never was.
    var first =
        new SnapshotMetadata(1, 1, 0, 1, 0, Configuration.of(List.of(directory.member())), 0);
    snapshot.write(clusterId, first, content);
    found(clusterId, first);
  }

  private void found(UUID clusterId, SnapshotMetadata metadata) throws IOException {
    directory.decide(
        new NewClusterDecision(
            clusterId, newClusterId, operatorEpoch.orElse(metadata.operatorEpoch())));
    NodeStorage.format(
            directory,
            clusterId,
            List.of(),
            HardState.INITIAL,
            StorageOptions.DEFAULTS,
            Runnable::run)
        .close();
  }
}
