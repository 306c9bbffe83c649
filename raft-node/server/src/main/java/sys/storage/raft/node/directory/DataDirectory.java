package sys.storage.raft.node.directory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.node.disk.Disk;
import sys.storage.raft.node.disk.LocalDisk;

/**
 * The directory that a member's identity lives in, held by one process at a time.
 *
 * <p>{@code metadata.json} is written at the first start with the member's name and a new
 * incarnation; the cluster id is absent while the directory is blank.
 */
public final class DataDirectory implements Closeable {

  static final String LOG = "log";
  static final String SNAPSHOTS = "snapshots";

  private final Disk disk;
  private final Path root;
  private final Closeable lock;
  private final Place place;
  private volatile Metadata metadata;

  private DataDirectory(Disk disk, Path root, Closeable lock, Place place, Metadata metadata) {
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
   * @throws sys.storage.raft.node.disk.CorruptionException when its metadata is damaged, or lost
   *     while there is a log
   * @throws IOException when it cannot be used: held by another process, another member's, of an
   *     unknown format version, or a failing disk; the message says which
   */
  public static DataDirectory open(Disk disk, Path root, String memberName) throws IOException {
    return open(disk, root, memberName, Place.UNKNOWN, UUID::randomUUID);
  }

  /**
   * Opens the directory, creating it at the first start.
   *
   * @param place where this process runs
   * @param incarnations draws the incarnation of a new directory; must never repeat itself
   * @throws IOException when it cannot be used, as above
   */
  public static DataDirectory open(
      Disk disk, Path root, String memberName, Place place, Supplier<UUID> incarnations)
      throws IOException {
    try {
      disk.createDirectories(root);
      return openLocked(disk, root, memberName, place, incarnations);
    } catch (FileAlreadyExistsException e) {
      throw new IOException(
          ("the data directory %s cannot be created: %s is a file; specify a directory with"
                  + " --data-dir")
              .formatted(root, e.getFile()),
          e);
    } catch (AccessDeniedException e) {
      throw new IOException(
          ("the data directory %s cannot be used: user %s has no access to %s; change its owner,"
                  + " or specify another directory with --data-dir")
              .formatted(root, System.getProperty("user.name"), e.getFile()),
          e);
    }
  }

  private static DataDirectory openLocked(
      Disk disk, Path root, String memberName, Place place, Supplier<UUID> incarnations)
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

  /** The member that this directory is. */
  public MemberId member() {
    return new MemberId(metadata.memberName(), metadata.incarnation());
  }

  /** The cluster that the directory belongs to; empty while it is blank. */
  public Optional<UUID> clusterId() {
    return metadata.clusterId();
  }

  /** Where this process runs; empty where nothing tells. */
  public Optional<String> place() {
    return place.name();
  }

  /** Where these data are at home, when that is not here: then they are a copy. */
  public Optional<String> copiedFrom() {
    return metadata.place().filter(_ -> place.isAway(metadata.place()));
  }

  /**
   * Makes a blank directory part of a cluster, durably. Called by {@link
   * sys.storage.raft.node.storage.NodeStorage#format} when the log exists.
   *
   * @throws IllegalStateException when it belongs to a cluster already
   */
  public void format(UUID clusterId) throws IOException {
    metadata
        .clusterId()
        .ifPresent(
            present -> {
              throw new IllegalStateException(
                  "%s already belongs to cluster %s".formatted(root, present));
            });
    belongTo(clusterId, metadata.place());
  }

  private void belongTo(UUID clusterId, Optional<String> home) throws IOException {
    write(metadata.at(Optional.of(clusterId), home));
  }

  private void write(Metadata changed) throws IOException {
    new MetadataFile(disk, root).write(changed);
    metadata = changed;
  }

  /** See {@link sys.storage.raft.core.Restored#promisedNanos}. */
  public long promisedNanos() {
    return metadata.promisedNanos();
  }

  /** Writes down, durably, how long a leader may count on the member from now on. */
  public void promise(long nanos) throws IOException {
    write(metadata.promising(nanos));
  }

  /**
   * What was decided about this member, and is not carried out yet.
   *
   * @throws sys.storage.raft.node.disk.CorruptionException when the decision is damaged
   */
  public Optional<NewClusterDecision> newClusterDecision() throws IOException {
    return new NewClusterFile(disk, root).read();
  }

  /** Takes the decision, durably: every later start carries it out before anything else. */
  public void decide(NewClusterDecision decision) throws IOException {
    new NewClusterFile(disk, root).write(decision.takenAt(place.name()));
  }

  /**
   * Makes this a directory of the new cluster, durably. That is at home where it was decided: a
   * decision that was copied with the data stays one of the original.
   */
  public void moveTo(NewClusterDecision decision) throws IOException {
    belongTo(decision.newClusterId(), decision.place().or(metadata::place));
  }

  /** The decision is carried out. */
  public void forgetNewClusterDecision() throws IOException {
    new NewClusterFile(disk, root).delete();
  }

  /**
   * The voters that were imposed on this member, if any were.
   *
   * @throws sys.storage.raft.node.disk.CorruptionException when the list is damaged
   */
  public Optional<StaticPeers> staticPeers() throws IOException {
    return new StaticPeersFile(disk, root).read();
  }

  /** Writes the voters down that are imposed on this member, durably. */
  public void write(StaticPeers peers) throws IOException {
    new StaticPeersFile(disk, root).write(peers);
  }

  public Disk disk() {
    return disk;
  }

  public Path root() {
    return root;
  }

  /** Where the log's segments live. */
  public Path logDirectory() {
    return root.resolve(LOG);
  }

  public Path snapshotDirectory() {
    return root.resolve(SNAPSHOTS);
  }

  /** Bytes that may still be written to the volume. */
  public long usableBytes() throws IOException {
    return disk.usableBytes(root);
  }

  /** Lets go of the lock. */
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
