package sys.storage.raft.engine.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.NewClusterDecision;
import sys.storage.raft.engine.storage.snapshot.InitialSnapshotInstaller;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.engine.storage.snapshot.SnapshotBodyWriter;

/**
 * Restores a snapshot into a blank directory (one that belongs to no cluster), and records the
 * decision that the member becomes the only voter of a new cluster. {@link
 * ForceNewClusterProcedure} carries out that decision at the first start. After a crash the
 * directory is still blank, and the restore can be repeated.
 */
public final class SnapshotRestoration {

  private static final String ARRIVING = "arriving-backup.tmp";

  private final DataDirectory directory;
  private final InitialSnapshotInstaller snapshot;
  private final UUID newClusterId;
  private final OptionalLong operatorEpoch;

  /**
   * Prepares a restore with a random cluster id and the snapshot's operator epoch.
   *
   * @throws IOException when the directory belongs to a cluster
   */
  public SnapshotRestoration(DataDirectory directory) throws IOException {
    this(directory, UUID.randomUUID(), OptionalLong.empty());
  }

  /**
   * Prepares a restore.
   *
   * @param newClusterId must never have been used before
   * @param operatorEpoch the epoch of the requesting operator; the new cluster rejects older
   *     epochs. If empty, the snapshot's epoch is used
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
    this.snapshot = new InitialSnapshotInstaller(directory.disk(), directory.snapshotDirectory());
    this.newClusterId = newClusterId;
    this.operatorEpoch = operatorEpoch;
  }

  /** Returns the temporary file for a backup that is being sent to a blank member. */
  public static Path arriving(DataDirectory directory) {
    return directory.root().resolve(ARRIVING);
  }

  /** Deletes the leftovers of an unfinished restore, so that a blank member starts clean. */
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
   * Restores a snapshot of another cluster.
   *
   * @param bytes the length of the snapshot, which is at the start of the file
   * @return the metadata of the restored snapshot
   * @throws IOException when the file is damaged
   */
  public SnapshotMetadata restore(Path file, long bytes, ProgressListener progress)
      throws IOException {
    return found(snapshot.adopt(file, bytes, progress));
  }

  /** Restores the data of another kind of store, such as etcd. */
  public void restore(SnapshotBodyWriter content) throws IOException {
    UUID clusterId = UUID.randomUUID(); // Stands in for the previous cluster.
    var first =
        new SnapshotMetadata(1, 1, 0, 1, 0, Configuration.of(List.of(directory.member())), 0);
    snapshot.write(clusterId, first, content);
    found(clusterId, first);
  }

  /**
   * Restores the snapshot in {@link #arriving} by moving that file, which saves a copy.
   *
   * @param origin names the file in messages
   */
  public SnapshotMetadata restoreArrived(long bytes, Path origin) throws IOException {
    return found(snapshot.consume(arriving(directory), bytes, origin));
  }

  private SnapshotMetadata found(InitialSnapshotInstaller.Adopted adopted) throws IOException {
    found(adopted.clusterId(), adopted.metadata());
    return adopted.metadata();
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
