package sys.storage.raft.engine.storage.snapshot;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The file that {@code etcdctl snapshot save} stores: a member's snapshot file, zero padding, the
 * length of the snapshot (8), and the SHA-256 of all that (32). The padding gives the file the size
 * that {@code etcdctl} expects: a multiple of 512 bytes, plus the hash.
 *
 * <p>The padding of an unconfirmed backup ends with a mark (8). Earlier releases do not read the
 * padding.
 */
public final class EtcdctlSnapshotFormat {

  private static final int BLOCK_BYTES = 512;
  private static final int HASH_BYTES = 32;

  private static final String SAVE = "etcdctl snapshot save FILE";
  private static final int PART_BYTES = 64 << 10;

  private static final long UNCONFIRMED = 0x4E_4F_51_55_4F_52_55_4DL; // NOQUORUM

  private EtcdctlSnapshotFormat() {}

  /**
   * The padding and the length field between the snapshot and the hash.
   *
   * @param confirmed false if the snapshot may lack acknowledged writes
   */
  public static byte[] filling(long snapshotBytes, boolean confirmed) {
    int fields = confirmed ? Long.BYTES : 2 * Long.BYTES;
    int zeros = Math.floorMod(-(snapshotBytes + fields), BLOCK_BYTES);
    ByteBuffer filling = ByteBuffer.allocate(zeros + fields).position(zeros);
    if (!confirmed) {
      filling.putLong(UNCONFIRMED);
    }
    return filling.putLong(snapshotBytes).array();
  }

  /** Whether a file has the mark of an unconfirmed backup. */
  public static boolean isUnconfirmed(long fileBytes, StandaloneSnapshotFiles.Parts file)
      throws IOException {
    long markAt = fileBytes - HASH_BYTES - 2 * Long.BYTES;
    if (markAt < 0) {
      return false;
    }
    var fields = new DataInputStream(new ByteArrayInputStream(file.read(markAt, 2 * Long.BYTES)));
    return fields.readLong() == UNCONFIRMED && fields.readLong() <= markAt;
  }

  /** Returns what each command says about an unconfirmed backup. */
  public static String unconfirmedWarning(String backup) {
    return backup + " was taken without a majority, and may lack acknowledged writes";
  }

  /** Creates a digest for the hash at the end of the file. */
  public static MessageDigest newHash() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible); // Every JDK has it.
    }
  }

  /**
   * Creates the exception for a damaged file.
   *
   * @param at where in the file, in bytes
   */
  public static IOException damaged(Path file, long at, String finding) {
    return new IOException(
        "%s is damaged at byte %d: %s. Copy the file again, or save another one: %s"
            .formatted(file, at, finding, SAVE));
  }

  /** Whether a file starts with the magic number of a member's snapshot. */
  public static boolean isOne(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] beginning = in.readNBytes(Long.BYTES);
      return beginning.length == Long.BYTES
          && ByteBuffer.wrap(beginning).getLong() == SnapshotHeader.MAGIC;
    }
  }

  /** Whether the file's size suggests that it ends with a hash. */
  public static boolean hasHash(Path file) throws IOException {
    return Files.size(file) % BLOCK_BYTES == HASH_BYTES;
  }

  /**
   * Verifies the hash at the end of a file against the bytes before it.
   *
   * @throws IOException when the hash does not match
   */
  public static void checkHash(Path file, ProgressListener progress) throws IOException {
    long covered = Files.size(file) - HASH_BYTES;
    MessageDigest hash = newHash();
    try (InputStream in = Files.newInputStream(file)) {
      for (long at = 0; at < covered; ) {
        byte[] part = in.readNBytes((int) Math.min(PART_BYTES, covered - at));
        if (part.length == 0) {
          throw new IOException(file + " was truncated while it was being read");
        }
        hash.update(part);
        at += part.length;
        progress.at("checking the file", at, covered);
      }
      if (!MessageDigest.isEqual(hash.digest(), in.readNBytes(HASH_BYTES))) {
        throw damaged(
            file, covered, "the checksum at this position does not match the preceding bytes");
      }
    }
  }

  /**
   * Checks a file that was saved from a RaftCluster member.
   *
   * @return the length of the snapshot at the start of the file
   * @throws IOException when the file cannot be read, or is incomplete or damaged
   */
  public static long check(Path file, ProgressListener progress) throws IOException {
    long bytes = snapshotBytes(file);
    checkHash(file, progress);
    return bytes;
  }

  /** Returns the length of the snapshot in a file whose bytes are known to be intact. */
  public static long snapshotBytes(Path file) throws IOException {
    long covered = Files.size(file) - HASH_BYTES;
    if (covered < BLOCK_BYTES || !hasHash(file) || !isOne(file)) {
      throw new IOException(
          "%s is not a snapshot file, or is incomplete: it has %d bytes. If it is packed, as by zip, tar or gzip, unpack it first. Otherwise copy it again, or save a new one: %s"
              .formatted(file, Files.size(file), SAVE));
    }
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer length = ByteBuffer.allocate(Long.BYTES);
      var _ = channel.read(length, covered - Long.BYTES);
      return length.getLong(0);
    }
  }
}
