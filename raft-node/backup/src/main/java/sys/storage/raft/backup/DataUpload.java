package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/**
 * Cuts the data file of a backup into equal parts, and records their checksums. Closing it finishes
 * the file, so do not close it after a failure.
 */
final class DataUpload implements WritableByteChannel {

  /** Large enough for S3, which allows at most 10,000 parts per file. */
  static final int PART_BYTES = 16 << 20;

  private final BackupStore.Upload upload;
  private final MessageDigest whole = EtcdctlSnapshotFormat.newHash();
  private final List<String> parts = new ArrayList<>();

  /** It is reused, because a new array for each part causes full garbage collections. */
  private ByteBuffer part;

  private long sizeBytes;
  private boolean open = true;

  DataUpload(BackupStore.Upload upload, long expectedBytes) {
    this.upload = upload;
    this.part = ByteBuffer.allocate((int) Math.min(PART_BYTES, expectedBytes));
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    int all = source.remaining();
    while (source.hasRemaining()) {
      if (part.position() == PART_BYTES) {
        send(part.array());
        part.clear();
      } else if (!part.hasRemaining()) {
        part = ByteBuffer.allocate(Math.min(PART_BYTES, 2 * part.capacity())).put(part.flip());
      }
      int length = Math.min(source.remaining(), part.remaining());
      part.put(source.slice(source.position(), length));
      source.position(source.position() + length);
    }
    return all;
  }

  private void send(byte[] bytes) throws IOException {
    whole.update(bytes);
    parts.add(BackupTaker.sha256(bytes));
    sizeBytes += bytes.length;
    upload.write(bytes);
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public void close() throws IOException {
    open = false;
    send(part.hasRemaining() ? Arrays.copyOf(part.array(), part.position()) : part.array());
    upload.finish();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** May be called once. */
  String sha256() {
    return HexFormat.of().formatHex(whole.digest());
  }

  List<String> parts() {
    return parts;
  }
}
