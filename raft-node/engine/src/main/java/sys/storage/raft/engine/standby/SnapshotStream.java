package sys.storage.raft.engine.standby;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;

/**
 * The wire format of a snapshot that is sent to a standby. The header is a format number (4),
 * followed by the index, log time, memory use, file length and body offset (8 each). The snapshot
 * file comes next. The file ends with the checksum that was computed when it was written, so damage
 * on the primary's disk is detected too.
 */
public final class SnapshotStream {

  private static final int FORMAT = 0x52535331;

  private SnapshotStream() {}

  /** Writes the header that precedes the snapshot file. */
  public static void writeHead(ExportedSnapshot snapshot, long memoryBytes, DataOutputStream out)
      throws IOException {
    out.writeInt(FORMAT);
    out.writeLong(snapshot.metadata().index());
    out.writeLong(snapshot.metadata().logTimeMillis());
    out.writeLong(memoryBytes);
    out.writeLong(snapshot.metadata().sizeBytes());
    out.writeLong(snapshot.bodyAt());
  }

  public static PrimaryClient.Snapshot read(InputStream stream) throws IOException {
    var in = new DataInputStream(stream);
    if (in.readInt() != FORMAT) {
      throw new IOException("the response is not a snapshot of a RaftCluster");
    }
    long index = in.readLong();
    long logTimeMillis = in.readLong();
    long memoryBytes = in.readLong();
    long fileBytes = in.readLong();
    long bodyAt = in.readLong();
    var checked = new CheckedInputStream(in, new CRC32C());
    checked.skipNBytes(bodyAt);
    long bodyBytes = fileBytes - bodyAt - Integer.BYTES;
    if (bodyBytes <= 0) {
      throw new IOException("the primary's snapshot is empty");
    }
    return new PrimaryClient.Snapshot(
        index, logTimeMillis, memoryBytes, bodyBytes, new Body(in, checked, bodyBytes));
  }

  /** The body of the file. Verifies the checksum before it returns the last bytes. */
  private static final class Body extends InputStream {

    private final DataInputStream raw;
    private final CheckedInputStream checked;
    private long left;

    private Body(DataInputStream raw, CheckedInputStream checked, long bytes) {
      this.raw = raw;
      this.checked = checked;
      this.left = bytes;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (left == 0) {
        return -1;
      }
      int read = checked.read(target, offset, (int) Math.min(length, left));
      if (read < 0) {
        throw new EOFException("the connection was closed before the snapshot was complete");
      }
      left -= read;
      if (left == 0 && raw.readInt() != (int) checked.getChecksum().getValue()) {
        throw new IOException("the primary's snapshot has a wrong checksum");
      }
      return read;
    }

    @Override
    public void close() throws IOException {
      raw.close();
    }
  }
}
