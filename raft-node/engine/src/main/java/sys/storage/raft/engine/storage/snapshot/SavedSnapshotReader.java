package sys.storage.raft.engine.storage.snapshot;

import com.google.common.io.ByteStreams;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** Reads a file in {@link EtcdctlSnapshotFormat} in place. The file may be read-only. */
public final class SavedSnapshotReader {

  private static final int BUFFER_BYTES = 64 << 10;

  private SavedSnapshotReader() {}

  /**
   * Verifies the file, and returns the body of its snapshot.
   *
   * @throws IOException when the file is incomplete or damaged
   */
  public static DataInputStream openBody(Path file, ProgressListener progress) throws IOException {
    long covered = EtcdctlSnapshotFormat.check(file, progress) - SnapshotFile.CRC_BYTES;
    checkCrc(file, covered, progress);
    InputStream in = open(file, "reading the keys", progress);
    try {
      var snapshot = new BufferedInputStream(ByteStreams.limit(in, covered), BUFFER_BYTES);
      byte[] fixed = snapshot.readNBytes(SnapshotHeader.FIXED_BYTES);
      snapshot.skipNBytes(SnapshotHeader.restBytes(ByteBuffer.wrap(fixed)));
      return new DataInputStream(snapshot);
    } catch (IOException | IllegalArgumentException failure) {
      in.close();
      throw new IOException(
          "%s is not a valid snapshot: %s".formatted(file, failure.getMessage()), failure);
    }
  }

  /**
   * Checks the snapshot's CRC, because the file's hash does not reveal damage that the snapshot had
   * before it was sent.
   */
  private static void checkCrc(Path file, long covered, ProgressListener progress)
      throws IOException {
    if (covered < 0 || covered > Files.size(file) - SnapshotFile.CRC_BYTES) {
      throw EtcdctlSnapshotFormat.damaged(file, 0, "the length of its snapshot is wrong");
    }
    try (var in = new DataInputStream(open(file, "checking the snapshot", progress))) {
      var crc = new CRC32C();
      ByteStreams.exhaust(new CheckedInputStream(ByteStreams.limit(in, covered), crc));
      if (in.readInt() != (int) crc.getValue()) {
        throw EtcdctlSnapshotFormat.damaged(file, covered, "the checksum of its snapshot is wrong");
      }
    }
  }

  private static InputStream open(Path file, String work, ProgressListener progress)
      throws IOException {
    long total = Files.size(file);
    return new FilterInputStream(Files.newInputStream(file)) {
      private long done;

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        int read = super.read(target, offset, length);
        done += Math.max(0, read);
        progress.at(work, done, total);
        return read;
      }
    };
  }
}
