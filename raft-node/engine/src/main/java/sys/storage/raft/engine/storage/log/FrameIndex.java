package sys.storage.raft.engine.storage.log;

import java.util.Arrays;

/**
 * The locations of the frames that hold live entries, that is, entries that have not been truncated
 * or compacted. The index uses 16 bytes per frame. Frames are ordered by their first entry. A
 * frame's live entries end where those of the next frame begin.
 */
final class FrameIndex {

  private static final int INITIAL_CAPACITY = 64;

  private long[] firstEntries = new long[INITIAL_CAPACITY];
  private long[] locations = new long[INITIAL_CAPACITY];
  private int size;

  /**
   * @param position in bytes, a multiple of {@link TornWriteDetection#BYTES}
   */
  record Location(int generation, long position) {}

  void add(long firstEntry, Location location) {
    if (size == firstEntries.length) {
      firstEntries = Arrays.copyOf(firstEntries, 2 * size);
      locations = Arrays.copyOf(locations, 2 * size);
    }
    firstEntries[size] = firstEntry;
    locations[size] =
        (long) location.generation() << Integer.SIZE
            | location.position() / TornWriteDetection.BYTES;
    size++;
  }

  /** Removes the frames whose first entry is at or after {@code index}. */
  void truncateFrom(long index) {
    while (size > 0 && firstEntries[size - 1] >= index) {
      size--;
    }
  }

  void clear() {
    size = 0;
  }

  /** Forgets the frames of older segments. */
  void dropBefore(int generation) {
    int dropped = firstFrom(generation);
    firstEntries = Arrays.copyOfRange(firstEntries, dropped, firstEntries.length);
    locations = Arrays.copyOfRange(locations, dropped, locations.length);
    size -= dropped;
    if (firstEntries.length < INITIAL_CAPACITY) {
      firstEntries = Arrays.copyOf(firstEntries, INITIAL_CAPACITY);
      locations = Arrays.copyOf(locations, INITIAL_CAPACITY);
    }
  }

  /** Number of the first frame that is in this segment or a later one; {@link #size} if none is. */
  int firstFrom(int generation) {
    int frame = 0;
    while (frame < size && location(frame).generation() < generation) {
      frame++;
    }
    return frame;
  }

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** The log index of the oldest entry. There must be at least one frame. */
  long firstEntry() {
    return firstEntries[0];
  }

  /** The first live entry of the frame. */
  long firstEntry(int frame) {
    return firstEntries[frame];
  }

  /** Number of the frame that holds the entry, which must be live. */
  int find(long entry) {
    int found = Arrays.binarySearch(firstEntries, 0, size, entry);
    return found >= 0 ? found : -found - 2;
  }

  Location location(int frame) {
    long packed = locations[frame];
    return new Location(
        (int) (packed >>> Integer.SIZE),
        Integer.toUnsignedLong((int) packed) * TornWriteDetection.BYTES);
  }

  /** The last live entry of the frame, given the index of the log's last entry. */
  long lastEntry(int frame, long lastOfLog) {
    return frame + 1 < size ? firstEntries[frame + 1] - 1 : lastOfLog;
  }
}
