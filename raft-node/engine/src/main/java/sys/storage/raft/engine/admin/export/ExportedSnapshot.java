package sys.storage.raft.engine.admin.export;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.format.SnapshotBodyStart;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;

/**
 * A snapshot as it leaves the cluster: for a backup, for {@code etcdctl snapshot save} or for a
 * standby. Its bytes are those of the member's file, but with zeros in place of the {@link
 * ClusterSecret} (rule 33 in docs/internals/protocol.md). Thread-safe.
 */
public final class ExportedSnapshot implements Closeable {

  private static final int PART_BYTES = 64 << 10;

  private final OpenSnapshotFile file;
  private final boolean confirmed;
  private final List<Patch> patches;

  private record Patch(long offset, ByteString bytes) {}

  private ExportedSnapshot(OpenSnapshotFile file, boolean confirmed, List<Patch> patches) {
    this.file = file;
    this.confirmed = confirmed;
    this.patches = patches;
  }

  /**
   * Takes over the ownership of a file. If the file is damaged, the exported checksum is wrong too.
   *
   * @throws IOException when the file cannot be read
   */
  public static ExportedSnapshot of(OpenSnapshotFile file, boolean confirmed) throws IOException {
    try {
      return new ExportedSnapshot(file, confirmed, patches(file));
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static List<Patch> patches(OpenSnapshotFile file) throws IOException {
    if (!SnapshotBodyStart.hasSecret(file.read(file.bodyAt(), SnapshotBodyStart.BYTES))) {
      return List.of();
    }
    long secretAt = file.bodyAt() + SnapshotBodyStart.BYTES;
    long checksumAt = file.metadata().sizeBytes() - Integer.BYTES;
    byte[] secret = file.read(secretAt, ClusterSecret.BYTES);
    ByteBuffer checksum = ByteBuffer.wrap(file.read(checksumAt, Integer.BYTES));
    if (checksum.remaining() < Integer.BYTES) {
      throw new IOException("the member's snapshot file is damaged: its end is missing");
    }
    // A CRC is linear: how it changes depends only on the changed bytes and on their distance from
    // the end. So the file need not be read, and the new checksum cannot hide any damage.
    var zeros = new byte[ClusterSecret.BYTES];
    long following = checksumAt - secretAt - ClusterSecret.BYTES;
    checksum.putInt(
        0,
        checksum.getInt(0) ^ paddedChecksum(secret, following) ^ paddedChecksum(zeros, following));
    return List.of(
        new Patch(secretAt, ByteString.copyFrom(zeros)),
        new Patch(checksumAt, ByteString.copyFrom(checksum)));
  }

  private static int paddedChecksum(byte[] start, long zeroBytes) {
    var crc = new CRC32C();
    crc.update(start);
    var zeros = new byte[PART_BYTES];
    for (long left = zeroBytes; left > 0; left -= PART_BYTES) {
      crc.update(zeros, 0, (int) Math.min(PART_BYTES, left));
    }
    return (int) crc.getValue();
  }

  private static void apply(Patch patch, long offset, ByteBuffer part) {
    long end = Math.min(patch.offset() + patch.bytes().size(), offset + part.limit());
    for (long at = Math.max(patch.offset(), offset); at < end; at++) {
      part.put((int) (at - offset), patch.bytes().byteAt((int) (at - patch.offset())));
    }
  }

  public SnapshotMetadata metadata() {
    return file.metadata();
  }

  /** The offset of the body in the file. */
  public long bodyAt() {
    return file.bodyAt();
  }

  /** See {@link SnapshotOffer#confirmed}. */
  public boolean isConfirmed() {
    return confirmed;
  }

  /** The revision of the newest change in the snapshot. */
  public long revision() throws IOException {
    return SnapshotBodyStart.revision(read(bodyAt(), SnapshotBodyStart.BYTES));
  }

  /** Reads bytes of the file; fewer than asked for at its end. */
  public byte[] read(long offset, int length) throws IOException {
    byte[] part = file.read(offset, length);
    patches.forEach(patch -> apply(patch, offset, ByteBuffer.wrap(part)));
    return part;
  }

  /** Fills the rest of a direct buffer with bytes of the file; less of it at the file's end. */
  public void readDirect(ByteBuffer target, long offset) throws IOException {
    int start = target.position();
    ByteBuffer part = target.slice(start, file.file().readDirect(target, offset));
    patches.forEach(patch -> apply(patch, offset, part));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
