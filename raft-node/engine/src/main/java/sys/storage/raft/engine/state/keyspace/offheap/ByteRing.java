package sys.storage.raft.engine.state.keyspace.offheap;

import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * An off-heap byte queue. Bytes are appended at the end and dropped from the start. The position of
 * a byte is the total number of bytes that were appended before it.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes. The thread that
 * appends may also read while another thread drops earlier bytes.
 */
public final class ByteRing implements AutoCloseable {

  private static final int CHUNK_BYTES = 256 << 10;
  private static final int CHUNKS_PER_SPARE = 8;
  private static final int MAX_SPARES = 9;

  /** A circular array whose length is a power of two. Dropping a chunk moves no other chunk. */
  private OffHeapChunk[] chunks = new OffHeapChunk[16];

  private int chunkCount;

  /** Dropped chunks, kept for reuse because freeing a chunk pauses all threads of the JVM. */
  private final ArrayDeque<OffHeapChunk> spare = new ArrayDeque<>();

  /** Number of the first chunk, counted from position 0. */
  private long firstChunk;

  private long start;
  private long end;

  /** Position of the oldest byte. */
  public long start() {
    return start;
  }

  /** Position of the next byte. */
  public long end() {
    return end;
  }

  public long memoryBytes() {
    return (long) (chunkCount + spare.size()) * CHUNK_BYTES;
  }

  public void append(byte[] bytes, int length) {
    int done = 0;
    while (done < length) {
      if (end == (firstChunk + chunkCount) * CHUNK_BYTES) {
        addChunk();
      }
      int offset = (int) (end % CHUNK_BYTES);
      int part = Math.min(length - done, CHUNK_BYTES - offset);
      chunk(end).put(offset, bytes, done, part);
      end += part;
      done += part;
    }
  }

  private void addChunk() {
    if (chunkCount == chunks.length) {
      var larger = new OffHeapChunk[2 * chunks.length];
      for (long number = firstChunk; number < firstChunk + chunkCount; number++) {
        larger[(int) (number % larger.length)] = chunks[slot(number)];
      }
      chunks = larger;
    }
    chunks[slot(firstChunk + chunkCount)] =
        spare.isEmpty() ? OffHeapChunk.allocate(CHUNK_BYTES) : spare.pop();
    chunkCount++;
  }

  private int slot(long chunkNumber) {
    return (int) chunkNumber & (chunks.length - 1);
  }

  public void read(long position, byte[] target, int length) {
    int done = 0;
    while (done < length) {
      long at = position + done;
      int offset = (int) (at % CHUNK_BYTES);
      int part = Math.min(length - done, CHUNK_BYTES - offset);
      chunk(at).get(offset, target, done, part);
      done += part;
    }
  }

  /** Reads an unsigned big-endian number of up to eight bytes. */
  public long number(long position, int length) {
    int offset = (int) (position % CHUNK_BYTES);
    if (offset + Long.BYTES <= CHUNK_BYTES) {
      return chunk(position).getLong(offset) >>> (Byte.SIZE * (Long.BYTES - length));
    }
    byte[] bytes = new byte[Long.BYTES];
    read(position, bytes, length);
    return Longs.fromByteArray(bytes) >>> (Byte.SIZE * (Long.BYTES - length));
  }

  public void overwrite(long position, byte[] bytes) {
    for (int i = 0; i < bytes.length; i++) {
      long at = position + i;
      chunk(at).put((int) (at % CHUNK_BYTES), bytes[i]);
    }
  }

  /** Drops all bytes before the position, and frees their chunks except for a few spares. */
  public void dropBefore(long position) {
    start = position;
    for (; firstChunk < position / CHUNK_BYTES; firstChunk++) {
      spare.add(chunks[slot(firstChunk)]);
      chunkCount--;
    }
    while (spare.size() > Math.min(MAX_SPARES, 1 + chunkCount / CHUNKS_PER_SPARE)) {
      spare.pop().close();
    }
  }

  private ByteBuffer chunk(long position) {
    return chunks[slot(position / CHUNK_BYTES)].memory();
  }

  @Override
  public void close() {
    for (int i = 0; i < chunkCount; i++) {
      chunks[slot(firstChunk + i)].close();
    }
    spare.forEach(OffHeapChunk::close);
  }
}
