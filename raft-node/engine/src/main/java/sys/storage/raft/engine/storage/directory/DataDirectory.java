package sys.storage.raft.engine.storage.directory;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.disk.LocalDisk;

/**
 * A member's data directory, which also stores the member's identity. A lock ensures that only one
 * process uses the directory at a time.
 *
 * <p>The first start writes {@code metadata.json} with the member's name and a new incarnation. The
 * directory is called blank until it is assigned to a cluster, which adds the cluster id to that
 * file.
 */
public final class DataDirectory implements Closeable {

  static final String LOG = "log";
  static final String SNAPSHOTS = "snapshots";

  private final Disk disk;
  private final Path root;
  private final Closeable lock;
  private final MemberLocation place;
  private volatile DataDirectoryMetadata metadata;

  private DataDirectory(
      Disk disk, Path root, Closeable lock, MemberLocation place, DataDirectoryMetadata metadata) {
    this.disk = disk;
    this.root = root;
    this.lock = lock;
    this.place = place;
    this.metadata = metadata;
  }

  /** Opens a directory of the local file system. */
  public static DataDirectory open(Path root, String memberName) throws IOException {
    return open(new LocalDisk(), root, memberName);
  }

  /**
   * Opens the directory, creating it at the first start.
   *
   * @throws sys.storage.raft.disk.CorruptionException when the metadata is damaged, or is missing
   *     although a log exists
   * @throws IOException when another process holds the directory, it belongs to another member, its
   *     format version is unknown, or the disk fails; the message says which
   */
  public static DataDirectory open(Disk disk, Path root, String memberName) throws IOException {
    return open(disk, root, memberName, MemberLocation.UNKNOWN, UUID::randomUUID);
  }

  /**
   * Opens the directory, creating it at the first start.
   *
   * @param place where this process runs
   * @param incarnations generates the incarnation of a new directory; must never repeat a value
   * @throws IOException when the directory cannot be used, as in {@link #open(Disk, Path, String)}
   */
  public static DataDirectory open(
      Disk disk, Path root, String memberName, MemberLocation place, Supplier<UUID> incarnations)
      throws IOException {
    try {
      disk.createDirectories(root);
      return openLocked(disk, root, memberName, place, incarnations);
    } catch (FileSystemException e) {
      throw AccessAdvice.explain(root, e);
    }
  }

  private static DataDirectory openLocked(
      Disk disk, Path root, String memberName, MemberLocation place, Supplier<UUID> incarnations)
      throws IOException {
    Closeable lock = disk.lock(root.resolve("lock"));
    try {
      return new DataDirectory(
          disk,
          root,
          lock,
          place,
          new MetadataFile(disk, root).readOrCreate(memberName, place, incarnations));
    } catch (IOException | RuntimeException failure) {
      lock.close();
      throw failure;
    }
  }

  /** Returns the identity of the member that owns this directory. */
  public MemberId member() {
    return new MemberId(metadata.memberName(), metadata.incarnation());
  }

  /** Returns the cluster that the directory belongs to, or empty while the directory is blank. */
  public Optional<UUID> clusterId() {
    return metadata.clusterId();
  }

  /** Returns where this process runs, or empty if that is unknown. */
  public Optional<String> place() {
    return place.name();
  }

  /**
   * Returns the {@linkplain MemberLocation location} that the data belongs to, if this directory
   * was copied from there to a different location. Otherwise returns empty.
   */
  public Optional<String> copiedFrom() {
    return metadata.place().filter(_ -> place.isAway(metadata.place()));
  }

  /**
   * Durably assigns a blank directory to a cluster. {@link
   * sys.storage.raft.engine.storage.NodeStorage#format} calls this method after creating the log.
   *
   * @throws IllegalStateException when the directory already belongs to a cluster
   */
  public void format(UUID clusterId) throws IOException {
    metadata
        .clusterId()
        .ifPresent(present -> {
          throw new IllegalStateException(
              "%s already belongs to cluster %s".formatted(root, present));
        });
    belongTo(clusterId, metadata.place());
  }

  private void belongTo(UUID clusterId, Optional<String> home) throws IOException {
    write(metadata.at(Optional.of(clusterId), home));
  }

  private void write(DataDirectoryMetadata changed) throws IOException {
    new MetadataFile(disk, root).write(changed);
    metadata = changed;
  }

  /** See {@link sys.storage.raft.core.Restored#promisedNanos}. */
  public long promisedNanos() {
    return metadata.promisedNanos();
  }

  /** Durably records the longest election timeout that a leader may rely on from now on. */
  public void promise(long nanos) throws IOException {
    write(metadata.promising(nanos));
  }

  /**
   * Returns the pending decision to found a new cluster, if there is one.
   *
   * @throws sys.storage.raft.disk.CorruptionException when the decision's file is damaged
   */
  public Optional<NewClusterDecision> newClusterDecision() throws IOException {
    return new NewClusterFile(disk, root).read();
  }

  /** Durably records the decision. The next start carries it out before the member runs. */
  public void decide(NewClusterDecision decision) throws IOException {
    new NewClusterFile(disk, root).write(decision.takenAt(place.name()));
  }

  /**
   * Durably assigns the directory to the new cluster. The directory is bound to the {@linkplain
   * MemberLocation location} where the decision was made, not to the one where it is carried out.
   * So if a directory with a pending decision is copied elsewhere, it is still recognized as a
   * copy.
   */
  public void moveTo(NewClusterDecision decision) throws IOException {
    belongTo(decision.newClusterId(), decision.place().or(metadata::place));
  }

  /** Deletes the recorded decision. */
  public void forgetNewClusterDecision() throws IOException {
    new NewClusterFile(disk, root).delete();
  }

  /** Durably records that another cluster has replaced this directory's cluster. */
  public void fence(UUID successorClusterId) throws IOException {
    new FenceFile(disk, root).write(clusterId().orElseThrow(), successorClusterId);
  }

  /** Returns the cluster that has replaced this directory's cluster, if one is recorded. */
  public Optional<UUID> fencedBy() throws IOException {
    Optional<UUID> own = clusterId();
    return own.isPresent() ? new FenceFile(disk, root).successorOf(own.get()) : Optional.empty();
  }

  /**
   * Returns the voter list that was set outside the log, if there is one.
   *
   * @throws sys.storage.raft.disk.CorruptionException when the list is damaged
   */
  public Optional<StaticPeers> staticPeers() throws IOException {
    return new StaticPeersFile(disk, root).read();
  }

  /** Durably records a voter list that is set outside the log. */
  public void write(StaticPeers peers) throws IOException {
    new StaticPeersFile(disk, root).write(peers);
  }

  public Disk disk() {
    return disk;
  }

  public Path root() {
    return root;
  }

  /** Returns the directory of the log segments. */
  public Path logDirectory() {
    return root.resolve(LOG);
  }

  public Path snapshotDirectory() {
    return root.resolve(SNAPSHOTS);
  }

  /** Returns how many bytes can still be written to the volume. */
  public long usableBytes() throws IOException {
    return disk.usableBytes(root);
  }

  /** Returns the size of the files of the log and the snapshots, including unfinished ones. */
  public static long usedBytes(Disk disk, Path root) throws IOException {
    return bytesOf(disk, root.resolve(LOG)) + bytesOf(disk, root.resolve(SNAPSHOTS));
  }

  public static long bytesOf(Disk disk, Path part) throws IOException {
    long bytes = 0;
    for (String name : disk.exists(part) ? disk.list(part) : List.<String>of()) {
      try (DiskFile file = disk.open(part.resolve(name))) {
        bytes += file.size();
      } catch (NoSuchFileException | FileNotFoundException _) {
        // Another thread has just deleted or renamed the file.
      }
    }
    return bytes;
  }

  /** Releases the lock. */
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
