package sys.storage.raft.etcdlink;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.SnapshotRequest;
import sys.storage.raft.etcd.api.SnapshotResponse;

/** The bytes of a snapshot, as they arrive from etcd. */
final class SnapshotDownload extends InputStream {
  /** etcd sends a SHA-256 after the database, and does not count it among the remaining bytes. */
  private static final int CHECKSUM_BYTES = 32;

  private final EtcdConnection connection;
  private final Responses<SnapshotResponse> responses;
  private ByteBuffer part;
  private long left;

  private SnapshotDownload(EtcdConnection connection) throws CallFailure, InterruptedException {
    this.connection = connection;
    this.responses =
        connection.start(
            MaintenanceGrpc.getSnapshotMethod(),
            SnapshotRequest.getDefaultInstance(),
            EtcdConnection.MAX_RESPONSE_BYTES);
    SnapshotResponse first = responses.take(connection.longSilence());
    this.part = first.getBlob().asReadOnlyByteBuffer();
    this.left = first.getRemainingBytes() + part.remaining() + CHECKSUM_BYTES;
  }

  static EtcdClient.Snapshot start(EtcdConnection connection)
      throws CallFailure, InterruptedException {
    var download = new SnapshotDownload(connection);
    return new EtcdClient.Snapshot(download.left, download);
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (left <= 0) {
      return -1;
    }
    try {
      while (!part.hasRemaining()) {
        part = responses.take(connection.longSilence()).getBlob().asReadOnlyByteBuffer();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the member is stopping");
    }
    int count = Math.min(length, part.remaining());
    part.get(into, offset, count);
    left -= count;
    return count;
  }

  @Override
  public void close() {
    connection.close();
  }
}
