package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.backup.encryption.DecryptionException;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/**
 * A backup in a store. The data is read part by part and checked against the manifest.
 *
 * @param file the name of the data file
 * @param manifest empty for a file that another tool has written
 */
record StoredBackup(BackupStore store, String file, long sizeBytes, Optional<Manifest> manifest) {

  /** The part size for a file that has no manifest to define its parts. */
  private static final int UNCHECKED_PART_BYTES = 16 << 20;

  private static final int DECRYPTED_PART_BYTES = 1 << 20;

  /** Enough for {@link EtcdctlSnapshotFormat#isUnconfirmed}. */
  private static final int TRAILER_BYTES = 512;

  /** Receives the plain parts in order. It must not keep an array. */
  interface Taker {
    void take(long offset, byte[] part) throws IOException, InterruptedException;
  }

  /**
   * Finds a backup.
   *
   * @param name the name of a backup, or of any file that {@code etcdctl snapshot save} has written
   * @throws UnusableBackupException when the backup is missing or damaged
   */
  static StoredBackup find(BackupStore store, String name) throws IOException {
    Optional<Manifest> manifest = Manifest.read(store, Manifest.file(name));
    String file = manifest.isPresent() ? name + Manifest.DATA : name;
    OptionalLong size = new StoredFile(store, file).size();
    if (size.isEmpty()) {
      throw new UnusableBackupException(
          "there is no backup %s in %s%s"
              .formatted(name, store.describe(), store.adviceIfMissing()));
    }
    if (manifest.isPresent() && manifest.get().sizeBytes() != size.getAsLong()) {
      throw new UnusableBackupException(
          "%s has %d bytes, but had %d when it was created: it is damaged"
              .formatted(file, size.getAsLong(), manifest.get().sizeBytes()));
    }
    if (manifest.isPresent() && !manifest.get().hasAllParts()) {
      throw new UnusableBackupException(
          "%s is damaged: its list of parts does not match the backup"
              .formatted(Manifest.file(name)));
    }
    return new StoredBackup(store, file, size.getAsLong(), manifest);
  }

  /** Whether the backup may lack acknowledged writes. */
  boolean isUnconfirmed() throws IOException, InterruptedException {
    if (manifest.isPresent()) {
      return !manifest.get().confirmed();
    }
    if (!isEncrypted()) {
      return EtcdctlSnapshotFormat.isUnconfirmed(sizeBytes, new StoredFile(store, file)::read);
    }
    // The end of an encrypted file can be reached only from its start.
    var trailer = new AtomicReference<>(new byte[0]);
    var plainBytes = new AtomicLong();
    read((at, part) -> {
      trailer.set(Arrays.copyOfRange(part, Math.max(0, part.length - TRAILER_BYTES), part.length));
      plainBytes.set(at + part.length);
    });
    byte[] last = Objects.requireNonNull(trailer.get());
    long start = plainBytes.get() - last.length;
    return EtcdctlSnapshotFormat.isUnconfirmed(
        plainBytes.get(),
        (at, length) -> Arrays.copyOfRange(last, (int) (at - start), (int) (at - start) + length));
  }

  private boolean isEncrypted() throws IOException {
    return manifest.isPresent()
        ? manifest.get().key().isPresent()
        : BackupKeys.isEncrypted(
            new StoredFile(store, file).read(0, (int) Math.min(sizeBytes, BackupKeys.MAGIC_BYTES)));
  }

  /**
   * Passes all of the backup to the taker.
   *
   * @throws UnusableBackupException when the backup is damaged, or its key is not at hand
   */
  void read(Taker taker) throws IOException, InterruptedException {
    if (isEncrypted()) {
      decrypt(taker);
      return;
    }
    var parts = new Parts();
    while (parts.at < sizeBytes) {
      taker.take(parts.at, parts.next());
    }
  }

  private void decrypt(Taker taker) throws IOException, InterruptedException {
    try (ReadableByteChannel plain =
        store.keys().reader(new Parts(), file, manifest.flatMap(Manifest::key))) {
      ByteBuffer part = ByteBuffer.allocate(DECRYPTED_PART_BYTES);
      for (long at = 0; plain.read(part.clear()) >= 0; at += part.position()) {
        taker.take(
            at, part.hasRemaining() ? Arrays.copyOf(part.array(), part.position()) : part.array());
      }
    } catch (DecryptionException e) {
      throw UnusableBackupException.of(e);
    }
  }

  /** The bytes of the data file as they are stored. */
  private final class Parts implements ReadableByteChannel {

    private final ProgressLog progress = new ProgressLog("reading " + file, sizeBytes);
    private ByteBuffer rest = ByteBuffer.allocate(0);
    private long at;
    private int number;

    private byte[] next() throws IOException {
      int partBytes = manifest.map(Manifest::partBytes).orElse(UNCHECKED_PART_BYTES);
      byte[] part = new StoredFile(store, file).read(at, (int) Math.min(partBytes, sizeBytes - at));
      if (part.length == 0) {
        throw new IOException(file + " was truncated while it was being read");
      }
      // The first part holds the key of an encrypted file, and that key authenticates the rest.
      if (manifest.isPresent() && (number == 0 || manifest.get().key().isEmpty())) {
        check(manifest.get(), number, part);
      }
      number++;
      at += part.length;
      progress.reached(at);
      return part;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
      if (!rest.hasRemaining()) {
        if (at >= sizeBytes) {
          return -1;
        }
        rest = ByteBuffer.allocate(0); // The heap need not hold two parts.
        rest = ByteBuffer.wrap(next());
      }
      int length = Math.min(rest.remaining(), target.remaining());
      target.put(rest.array(), rest.position(), length);
      rest.position(rest.position() + length);
      return length;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }

  private static void check(Manifest manifest, int number, byte[] part) throws IOException {
    if (!manifest.parts().get(number).equals(BackupTaker.sha256(part))) {
      throw new UnusableBackupException(
          "%s is damaged: the checksum of part %d has changed since the backup was taken; restore another backup"
              .formatted(manifest.name(), number + 1));
    }
  }
}
