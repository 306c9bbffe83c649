package sys.storage.raft.engine.storage.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.core.PersistBatch.SnapshotChunkWrite;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.log.SnapshotReader;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.disk.DiskTrouble;

/**
 * The snapshots of one member. A file is written under a temporary name, fsynced and renamed, and
 * then its directory is fsynced. The newest two are kept unless space is low, and so are those that
 * peers are receiving.
 *
 * <p>One thread saves and one thread receives, possibly concurrently. Any thread may read.
 *
 * <p>If the newest snapshot is damaged, the member does not start, even if an older snapshot and
 * the log would give the same state. There is no such fallback because it would hardly ever be
 * exercised: the log is compacted up to the newest snapshot, so it rarely continues from an older
 * one. Replacing a member, in contrast, is routine.
 */
public final class SnapshotStore implements SnapshotReader, Closeable {

  private static final Pattern NAME = Pattern.compile("snapshot-([0-9]{19})\\.raft");
  static final String SAVING = "saving.tmp";
  private static final String RECEIVING = "receiving.tmp";
  private static final int KEPT = 2;

  private final Disk disk;
  private final Path directory;
  private final UUID clusterId;

  /** The snapshots by index. */
  private final NavigableMap<Long, Path> files = new ConcurrentSkipListMap<>();

  private volatile SnapshotMetadata newest = SnapshotMetadata.NONE;
  private volatile boolean failed;
  private volatile Optional<String> damage = Optional.empty();

  /** How many files have become the newest snapshot since the store was opened. */
  private volatile long published;

  /** Keeps a slow verification from overwriting the result of a later one. */
  private final Object verifying = new Object();

  private Optional<IncomingSnapshot> incoming = Optional.empty();

  private Set<Long> inTransfer = Set.of();

  private SnapshotStore(Disk disk, Path directory, UUID clusterId) {
    this.disk = disk;
    this.directory = directory;
    this.clusterId = clusterId;
  }

  /**
   * Opens the directory, creating it if necessary. Deletes unfinished files, and reads the whole
   * newest snapshot to verify it.
   *
   * @param clusterId the cluster that the snapshots must belong to
   * @throws CorruptionException when the newest snapshot is damaged, or belongs to another cluster
   */
  public static SnapshotStore open(Disk disk, Path directory, UUID clusterId) throws IOException {
    disk.createDirectories(directory);
    var store = new SnapshotStore(disk, directory, clusterId);
    disk.delete(directory.resolve(SAVING));
    disk.delete(directory.resolve(RECEIVING));
    store.findFiles();
    if (!store.files.isEmpty()) {
      store.newest = store.checkNewest();
      // The previous process may have been killed between a rename and the directory's fsync.
      disk.syncDirectory(directory);
    }
    return store;
  }

  private void findFiles() throws IOException {
    for (String name : disk.list(directory)) {
      Matcher matcher = NAME.matcher(name);
      if (matcher.matches()) {
        files.put(Long.parseLong(matcher.group(1)), directory.resolve(name));
      }
    }
  }

  /**
   * Reassigns the newest snapshot to another cluster, and deletes the other snapshots. Can be
   * repeated after a crash at any point, because the newest snapshot always belongs to one of the
   * two clusters.
   *
   * @throws CorruptionException when the snapshot is damaged, or belongs to a third cluster
   */
  public static void move(Disk disk, Path directory, UUID from, UUID to) throws IOException {
    disk.createDirectories(directory);
    var former = new SnapshotStore(disk, directory, from);
    former.findFiles();
    if (former.files.isEmpty()) {
      return;
    }
    Path newest = former.files.lastEntry().getValue();
    if (SnapshotFile.check(disk, newest, to) instanceof SnapshotFile.Checked.Damaged) {
      SnapshotMetadata metadata = former.checkNewest();
      Path temporary = directory.resolve(SAVING);
      disk.delete(temporary);
      try (SnapshotInput input = SnapshotFile.open(disk, newest, from)) {
        SnapshotFile.write(disk, temporary, to, metadata, input.body()::transferTo);
      }
      disk.rename(temporary, newest);
    }
    for (Path older : former.files.headMap(former.files.lastKey()).values()) {
      disk.delete(older);
    }
    disk.syncDirectory(directory);
  }

  static String name(long index) {
    return "snapshot-%019d.raft".formatted(index);
  }

  private SnapshotMetadata checkNewest() throws IOException {
    Path path = files.lastEntry().getValue();
    return switch (SnapshotFile.check(disk, path, clusterId)) {
      case SnapshotFile.Checked.Whole(SnapshotMetadata metadata)
          when metadata.index() == files.lastKey() ->
          metadata;
      case SnapshotFile.Checked.Whole(SnapshotMetadata metadata) ->
          throw new CorruptionException(
              path,
              0,
              "its name does not match its contents: it is the snapshot at index "
                  + metadata.index());
      case SnapshotFile.Checked.Damaged(String finding) ->
          throw new CorruptionException(path, 0, finding);
    };
  }

  /**
   * Reads the whole newest snapshot, and updates {@link #damage}. Any thread.
   *
   * @throws FileSystemException when the file exists but cannot be opened, which says nothing about
   *     its contents
   */
  public void verifyNewest() throws FileSystemException {
    synchronized (verifying) {
      long before = published;
      SnapshotMetadata expected = newest;
      if (expected.index() == 0) {
        return;
      }
      Path path = directory.resolve(name(expected.index()));
      Optional<String> finding = findDamage(path, expected);
      synchronized (this) {
        if (published == before) {
          damage = finding.map(text -> "%s is damaged: %s".formatted(path, text));
        }
      }
    }
  }

  private Optional<String> findDamage(Path path, SnapshotMetadata expected)
      throws FileSystemException {
    try {
      return mismatch(SnapshotFile.check(disk, path, clusterId), expected);
    } catch (NoSuchFileException _) {
      return Optional.of("it was deleted");
    } catch (FileSystemException unopened) {
      throw unopened;
    } catch (IOException unread) {
      return Optional.of(DiskTrouble.of(unread));
    }
  }

  /** What the last verification has found wrong with the newest snapshot. Any thread. */
  public Optional<String> damage() {
    return damage;
  }

  /** The newest snapshot, or {@link SnapshotMetadata#NONE}. Any thread. */
  public SnapshotMetadata newest() {
    return newest;
  }

  /**
   * Whether an fsync of the directory failed. The directory's contents on disk are then unknown,
   * and a later fsync may falsely succeed, so the process must end. A failed fsync of a temporary
   * file is not fatal, because that file is deleted. Any thread.
   */
  public boolean failed() {
    return failed;
  }

  /**
   * Opens the newest snapshot. Any thread.
   *
   * @throws IllegalStateException when there is none
   */
  public SnapshotInput openNewest() throws IOException {
    if (files.isEmpty()) {
      throw new IllegalStateException("there is no snapshot in " + directory);
    }
    return SnapshotFile.open(disk, files.lastEntry().getValue(), clusterId);
  }

  /**
   * Opens the file of the newest snapshot. Any thread.
   *
   * @throws IOException when there is none, or it cannot be read
   */
  public OpenSnapshotFile holdNewest() throws IOException {
    Map.Entry<Long, Path> found = files.lastEntry();
    if (found == null) {
      throw new IOException("there is no snapshot in " + directory);
    }
    return SnapshotFile.hold(disk, found.getValue(), clusterId);
  }

  /** Bytes that the finished snapshots take on the disk. Any thread. */
  public long bytes() throws IOException {
    long bytes = 0;
    for (Path path : files.values()) {
      try {
        bytes += size(path);
      } catch (NoSuchFileException deletedMeanwhile) {
        // A deleted file takes no space.
      }
    }
    return bytes;
  }

  /**
   * Keeps the snapshots with these indexes, and deletes those that only an earlier call has kept.
   * Any thread may call this.
   */
  public synchronized void keepForTransfers(Set<Long> indexes) throws IOException {
    if (!indexes.equals(inTransfer)) {
      inTransfer = Set.copyOf(indexes);
      keep(KEPT);
    }
  }

  /** Deletes all snapshots but the newest and those kept for transfers. Any thread. */
  public synchronized void keepNewest() throws IOException {
    keep(1);
  }

  /** A crash may bring a part of an older file back. A start reads only the newest file. */
  private void keep(int count) throws IOException {
    for (long index : files.keySet().stream().limit(Math.max(0, files.size() - count)).toList()) {
      if (!inTransfer.contains(index)) {
        files.remove(index);
        disk.discard(directory.resolve(name(index)), /* durably= */ false);
      }
    }
  }

  /**
   * Saves a snapshot, durably.
   *
   * @param metadata its size field is ignored
   * @return the metadata with its size, or that of a newer snapshot that was received meanwhile
   */
  public SnapshotMetadata save(SnapshotMetadata metadata, SnapshotBodyWriter content)
      throws IOException {
    Path temporary = directory.resolve(SAVING);
    disk.delete(temporary);
    try {
      SnapshotFile.write(disk, temporary, clusterId, metadata, content);
    } catch (IOException | RuntimeException failure) {
      try {
        disk.delete(temporary);
      } catch (IOException stays) {
        failure.addSuppressed(stays); // The file is deleted before the next attempt.
      }
      throw failure;
    }
    return publish(temporary, withSize(metadata, size(temporary)));
  }

  /**
   * Writes a chunk of a snapshot from the leader. After the last chunk, the snapshot is verified
   * and made durable under its final name.
   *
   * @return the reason if the snapshot is refused, in which case its earlier chunks are discarded
   * @throws IOException when the finished file could not be durably renamed
   */
  public Optional<String> receive(SnapshotChunkWrite chunk) throws IOException {
    Path temporary = directory.resolve(RECEIVING);
    try {
      if (chunk.offset() == 0) {
        abandonIncoming();
        incoming = Optional.of(IncomingSnapshot.begin(disk, temporary, chunk.snapshot()));
      }
      if (incoming.isEmpty() || !incoming.get().expects(chunk.snapshot(), chunk.offset())) {
        abandonIncoming();
        return Optional.of("the chunk at offset %d is out of sequence".formatted(chunk.offset()));
      }
      incoming.get().append(chunk.data());
      if (!chunk.last()) {
        return Optional.empty();
      }
      incoming.get().sync();
      Optional<String> reason = mismatch(incoming.get().check(clusterId), chunk.snapshot());
      if (reason.isPresent()) {
        abandonIncoming();
        return reason;
      }
    } catch (IOException failure) {
      // Nothing relies on this file yet, so a failure such as a full disk need not stop the node.
      abandonIncoming();
      return Optional.of("it cannot be written: " + DiskTrouble.of(failure));
    }
    incoming.get().close();
    incoming = Optional.empty();
    publish(temporary, chunk.snapshot());
    return Optional.empty();
  }

  private static Optional<String> mismatch(SnapshotFile.Checked found, SnapshotMetadata expected) {
    return switch (found) {
      case SnapshotFile.Checked.Whole(SnapshotMetadata metadata) ->
          metadata.equals(expected)
              ? Optional.empty()
              : Optional.of("its header says %s, not %s".formatted(metadata, expected));
      case SnapshotFile.Checked.Damaged(String finding) -> Optional.of(finding);
    };
  }

  private void abandonIncoming() throws IOException {
    if (incoming.isPresent()) {
      incoming.get().close();
      incoming = Optional.empty();
      disk.delete(directory.resolve(RECEIVING));
    }
  }

  private synchronized SnapshotMetadata publish(Path temporary, SnapshotMetadata metadata)
      throws IOException {
    if (metadata.index() < newest.index()) {
      disk.delete(temporary);
      return newest;
    }
    Path path = directory.resolve(name(metadata.index()));
    disk.rename(temporary, path);
    try {
      disk.syncDirectory(directory);
    } catch (IOException failure) {
      failed = true; // Not set in advance, because a concurrent log write would see it and fail.
      throw failure;
    }
    files.put(metadata.index(), path);
    newest = metadata;
    published++;
    damage = Optional.empty();
    keep(KEPT);
    return metadata;
  }

  @Override
  public byte[] read(long index, long offset, int length) {
    Optional<Path> path = Optional.ofNullable(files.get(index));
    if (path.isEmpty()) {
      return new byte[0];
    }
    try (DiskFile file = disk.open(path.get())) {
      ByteBuffer buffer = ByteBuffer.allocate(length);
      int read = file.read(buffer, offset);
      return read == length ? buffer.array() : Arrays.copyOf(buffer.array(), read);
    } catch (NoSuchFileException deletedMeanwhile) {
      return new byte[0];
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private long size(Path path) throws IOException {
    try (DiskFile file = disk.open(path)) {
      return file.size();
    }
  }

  static SnapshotMetadata withSize(SnapshotMetadata metadata, long sizeBytes) {
    return new SnapshotMetadata(
        metadata.index(),
        metadata.term(),
        metadata.logTimeMillis(),
        metadata.configurationIndex(),
        metadata.operatorEpoch(),
        metadata.configuration(),
        sizeBytes);
  }

  /** Forgets a snapshot that is being received. */
  @Override
  public void close() throws IOException {
    abandonIncoming();
  }
}
