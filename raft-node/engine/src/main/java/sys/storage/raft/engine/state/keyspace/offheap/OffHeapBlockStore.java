package sys.storage.raft.engine.state.keyspace.offheap;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Stores byte arrays off-heap, each identified by a stable number.
 *
 * <p>New blocks are appended to the head segment. A replaced or removed block leaves a gap. When
 * the gaps exceed a fraction of the live bytes, the blocks of the emptiest segment are moved to the
 * head segment. No sequence of array sizes can therefore fragment the memory (Rumble et al.,
 * Log-structured Memory for DRAM-based Storage, FAST 2014). A long array is split into parts, so
 * that all segments have the same size and are interchangeable.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
public final class OffHeapBlockStore implements AutoCloseable {

  /**
   * One byte of gaps is tolerated per this many live bytes. A higher value would waste less memory,
   * but blocks would have to be moved more often.
   */
  private static final int LIVE_PER_GAP = 8;

  /**
   * One in this many segments may stay allocated while empty, because freeing a segment pauses all
   * threads of the JVM.
   */
  private static final int SEGMENTS_PER_EMPTY = 16;

  private static final int PARTS_PER_SEGMENT = 16;

  private static final int LENGTH_AT = 4;
  private static final int NEXT_AT = 8;

  /** A part's header: its number (4 bytes), its length (4), the next part's number or 0 (4). */
  private static final int HEADER_BYTES = 12;

  private static final class Segment {
    private final OffHeapChunk chunk;
    private int end;
    private int live;

    Segment(OffHeapChunk chunk) {
      this.chunk = chunk;
    }
  }

  private final int segmentBytes;
  private final int partBytes;
  private final ChunkPrefetcher chunks;
  private final BlockLocationTable numbers = new BlockLocationTable();

  /** The segments by index. A closed segment stays in the list until its index is reused. */
  private final List<Segment> segments = new ArrayList<>();

  private final ArrayDeque<Integer> closed = new ArrayDeque<>();
  private final ArrayDeque<Integer> empty = new ArrayDeque<>();

  /** The index of the segment to which blocks are appended. */
  private int head;

  private long live;

  /**
   * Creates an empty store.
   *
   * @param segmentBytes the unit in which memory is allocated and freed
   */
  public OffHeapBlockStore(int segmentBytes) {
    this(segmentBytes, /* bulkLoad= */ false);
  }

  private OffHeapBlockStore(int segmentBytes, boolean bulkLoad) {
    this.chunks = new ChunkPrefetcher(() -> OffHeapChunk.allocate(segmentBytes));
    if (!bulkLoad) {
      chunks.close();
    }
    this.segmentBytes = segmentBytes;
    this.partBytes = segmentBytes / PARTS_PER_SEGMENT - HEADER_BYTES;
    this.head = open();
  }

  /** Creates an empty store that allocates its memory ahead, until {@link #endBulkLoad}. */
  public static OffHeapBlockStore forBulkLoad(int segmentBytes) {
    return new OffHeapBlockStore(segmentBytes, /* bulkLoad= */ true);
  }

  /** Frees the memory that was allocated ahead. */
  public void endBulkLoad() {
    chunks.close();
  }

  /** Returns the size of all allocated memory, including gaps. */
  public long memoryBytes() {
    return (long) openSegments() * segmentBytes + numbers.memoryBytes();
  }

  private int openSegments() {
    return segments.size() - closed.size();
  }

  /** Stores a copy of the first {@code length} bytes, and returns its number, which is positive. */
  public int add(byte[] bytes, int length) {
    int rest = addRest(bytes, length);
    int number = addPart(bytes, 0, Math.min(length, partBytes), rest);
    tidy();
    return number;
  }

  /** Replaces the array that is stored under a number. */
  public void set(int number, byte[] bytes, int length) {
    removeParts(header(number, NEXT_AT));
    int rest = addRest(bytes, length);
    int first = Math.min(length, partBytes);
    int former = header(number, LENGTH_AT);
    long location = numbers.locationOf(number);
    if (former == first) {
      write(location, number, bytes, 0, first, rest);
    } else {
      numbers.locate(number, append(number, bytes, 0, first, rest));
      drop(location, former);
    }
    tidy();
  }

  /** Returns a copy of the array that is stored under a number. */
  public byte[] get(int number) {
    return get(number, 0);
  }

  /** Returns a copy of an array from an index on, which must be within its first part. */
  public byte[] get(int number, int from) {
    long location = numbers.locationOf(number);
    ByteBuffer memory = memoryAt(location);
    int offset = offset(location);
    byte[] bytes = new byte[memory.getInt(offset + LENGTH_AT) - from];
    memory.get(offset + HEADER_BYTES + from, bytes, 0, bytes.length);
    int next = memory.getInt(offset + NEXT_AT);
    return next == 0 ? bytes : withRest(bytes, next);
  }

  /** Returns the length of an array without copying it. */
  public int length(int number) {
    int length = 0;
    for (int part = number; part != 0; part = header(part, NEXT_AT)) {
      length += header(part, LENGTH_AT);
    }
    return length;
  }

  /** Returns a copy of at most {@code most} bytes from the start of an array's first part. */
  public byte[] beginning(int number, int most) {
    long location = numbers.locationOf(number);
    ByteBuffer memory = memoryAt(location);
    int offset = offset(location);
    byte[] bytes = new byte[Math.min(most, memory.getInt(offset + LENGTH_AT))];
    memory.get(offset + HEADER_BYTES, bytes, 0, bytes.length);
    return bytes;
  }

  private byte[] withRest(byte[] first, int second) {
    byte[] bytes = Arrays.copyOf(first, first.length + length(second));
    int done = first.length;
    for (int part = second; part != 0; part = header(part, NEXT_AT)) {
      long location = numbers.locationOf(part);
      int size = header(part, LENGTH_AT);
      memoryAt(location).get(offset(location) + HEADER_BYTES, bytes, done, size);
      done += size;
    }
    return bytes;
  }

  /** Removes an array. Its number may be reused for another array afterwards. */
  public void remove(int number) {
    removeParts(number);
    tidy();
  }

  /** Adds all parts but the first, and returns the number of the second, or 0. */
  private int addRest(byte[] bytes, int length) {
    int next = 0;
    for (int from = (length - 1) / partBytes * partBytes; from > 0; from -= partBytes) {
      next = addPart(bytes, from, Math.min(length - from, partBytes), next);
    }
    return next;
  }

  private int addPart(byte[] bytes, int from, int length, int next) {
    int number = numbers.take();
    numbers.locate(number, append(number, bytes, from, length, next));
    return number;
  }

  private void removeParts(int first) {
    int part = first;
    while (part != 0) {
      long location = numbers.locationOf(part);
      int next = header(part, NEXT_AT);
      int length = header(part, LENGTH_AT);
      numbers.giveBack(part);
      drop(location, length);
      part = next;
    }
  }

  private int header(int part, int field) {
    long location = numbers.locationOf(part);
    return memoryAt(location).getInt(offset(location) + field);
  }

  private long append(int number, byte[] bytes, int from, int length, int next) {
    int size = HEADER_BYTES + length;
    if (segments.get(head).end + size > segmentBytes) {
      int full = head;
      head = empty.isEmpty() ? open() : empty.pop();
      reuseIfEmpty(full);
    }
    Segment segment = segments.get(head);
    long location = location(head, segment.end);
    write(location, number, bytes, from, length, next);
    segment.end += size;
    segment.live += size;
    live += size;
    return location;
  }

  private void write(long location, int number, byte[] bytes, int from, int length, int next) {
    ByteBuffer memory = memoryAt(location);
    int offset = offset(location);
    memory.putInt(offset, number);
    memory.putInt(offset + LENGTH_AT, length);
    memory.putInt(offset + NEXT_AT, next);
    memory.put(offset + HEADER_BYTES, bytes, from, length);
  }

  private int open() {
    var segment = new Segment(chunks.take());
    if (closed.isEmpty()) {
      segments.add(segment);
      return segments.size() - 1;
    }
    int index = closed.pop();
    segments.set(index, segment);
    return index;
  }

  private void drop(long location, int length) {
    int size = HEADER_BYTES + length;
    segments.get(index(location)).live -= size;
    live -= size;
    reuseIfEmpty(index(location));
  }

  private void reuseIfEmpty(int index) {
    Segment segment = segments.get(index);
    if (index != head && segment.live == 0) {
      segment.end = 0;
      empty.push(index);
    }
  }

  private void tidy() {
    long gaps = (long) (openSegments() - empty.size()) * segmentBytes - live;
    if (gaps > live / LIVE_PER_GAP + 2L * segmentBytes) {
      moveAway(emptiest());
    }
    if (empty.size() > 1 + openSegments() / SEGMENTS_PER_EMPTY) {
      int index = empty.pop();
      segments.get(index).chunk.close();
      closed.push(index);
    }
  }

  private int emptiest() {
    int emptiest = -1;
    for (int i = 0; i < segments.size(); i++) {
      int bytes = segments.get(i).live;
      if (i != head && bytes > 0 && (emptiest < 0 || bytes < segments.get(emptiest).live)) {
        emptiest = i;
      }
    }
    return emptiest;
  }

  private void moveAway(int index) {
    Segment from = segments.get(index);
    ByteBuffer memory = from.chunk.memory();
    byte[] bytes = new byte[partBytes];
    for (int offset = 0; from.live > 0; ) {
      int number = memory.getInt(offset);
      int length = memory.getInt(offset + LENGTH_AT);
      long location = location(index, offset);
      if (numbers.isAt(number, location)) {
        int next = memory.getInt(offset + NEXT_AT);
        memory.get(offset + HEADER_BYTES, bytes, 0, length);
        numbers.locate(number, append(number, bytes, 0, length, next));
        drop(location, length);
      }
      offset += HEADER_BYTES + length;
    }
  }

  private ByteBuffer memoryAt(long location) {
    return segments.get(index(location)).chunk.memory();
  }

  private static long location(int index, int offset) {
    return (long) index << Integer.SIZE | offset;
  }

  private static int index(long location) {
    return (int) (location >>> Integer.SIZE);
  }

  private static int offset(long location) {
    return (int) location;
  }

  /** Frees all memory immediately. */
  @Override
  public void close() {
    chunks.close();
    segments.forEach(segment -> segment.chunk.close());
    numbers.close();
  }
}
