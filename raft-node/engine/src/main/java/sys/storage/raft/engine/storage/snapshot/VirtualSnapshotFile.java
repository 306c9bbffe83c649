package sys.storage.raft.engine.storage.snapshot;

import com.google.common.io.CountingOutputStream;
import com.google.common.primitives.Ints;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * The bytes of a {@link SnapshotFile} that is stored nowhere. Each read encodes its part again,
 * starting at the nearest remembered cursor. Thread-safe.
 */
public final class VirtualSnapshotFile {

  /** The least distance between two remembered cursors. */
  private static final int CURSOR_BYTES = 64 << 10;

  private final NavigableMap<Long, SnapshotCursor> cursors = new TreeMap<>();
  private final SnapshotMetadata metadata;
  private final long bodyAt;
  private final byte[] checksum;

  /** Encodes the whole snapshot once, to learn its size and its checksum. */
  public VirtualSnapshotFile(UUID clusterId, SnapshotMetadata captured, SnapshotCursor body)
      throws IOException {
    byte[] header = SnapshotHeader.encode(clusterId, captured);
    SnapshotCursor start =
        out -> {
          out.write(header);
          return Optional.of(body);
        };
    cursors.put(0L, start);
    var crc = new CRC32C();
    var counted =
        new CountingOutputStream(new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
    var out = new DataOutputStream(counted);
    for (var next = Optional.of(start); next.isPresent(); next = next.get().writeSlice(out)) {
      if (counted.getCount() - cursors.lastKey() >= CURSOR_BYTES) {
        cursors.put(counted.getCount(), next.get());
      }
    }
    checksum = Ints.toByteArray((int) crc.getValue());
    metadata = SnapshotStore.withSize(captured, counted.getCount() + checksum.length);
    bodyAt = header.length;
  }

  public SnapshotMetadata metadata() {
    return metadata;
  }

  /** The offset of the body. */
  public long bodyAt() {
    return bodyAt;
  }

  /** Reads until the buffer is full or the file ends, and returns the number of bytes read. */
  public int read(ByteBuffer target, long position) throws IOException {
    int before = target.position();
    Map.Entry<Long, SnapshotCursor> nearest = cursors.headMap(position, true).lastEntry();
    var out = new DataOutputStream(new Window(position - nearest.getKey(), target));
    Optional<SnapshotCursor> next = Optional.of(nearest.getValue());
    while (next.isPresent() && target.hasRemaining()) {
      next = next.get().writeSlice(out);
    }
    out.write(checksum);
    return target.position() - before;
  }

  /** Skips some bytes, then fills a buffer, and drops the rest. */
  private static final class Window extends OutputStream {

    private final ByteBuffer target;
    private long toSkip;

    private Window(long toSkip, ByteBuffer target) {
      this.toSkip = toSkip;
      this.target = target;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      int skipped = (int) Math.min(toSkip, length);
      toSkip -= skipped;
      target.put(bytes, from + skipped, Math.min(length - skipped, target.remaining()));
    }
  }
}
