package sys.storage.raft.engine.state.keyspace.offheap;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps block numbers to the locations of the blocks. Freed numbers are reused before new numbers
 * are allocated.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
final class BlockLocationTable implements AutoCloseable {

  private static final int PAGE_NUMBERS = 4 << 10;

  private final List<OffHeapChunk> pages = new ArrayList<>();

  /** The lowest number that has never been allocated. 0 is reserved to mean "no block". */
  private int next = 1;

  /**
   * The head of the free list, which is the most recently freed number. The entry of a free number
   * holds the bitwise complement of the next free number. 0 ends the list.
   */
  private int free;

  long memoryBytes() {
    return (long) pages.size() * PAGE_NUMBERS * Long.BYTES;
  }

  /** Allocates a number. The caller must then set its location with {@link #locate}. */
  int take() {
    if (free != 0) {
      int number = free;
      free = (int) ~read(number);
      return number;
    }
    if (next / PAGE_NUMBERS == pages.size()) {
      pages.add(OffHeapChunk.allocate(PAGE_NUMBERS * Long.BYTES));
    }
    return next++;
  }

  void giveBack(int number) {
    locate(number, ~(long) free);
    free = number;
  }

  /**
   * Sets the location of a block.
   *
   * @param location must not be negative
   */
  void locate(int number, long location) {
    pages.get(number / PAGE_NUMBERS).memory().putLong(number % PAGE_NUMBERS * Long.BYTES, location);
  }

  /**
   * Returns the location of a block.
   *
   * @throws IllegalStateException if the block was removed
   */
  long locationOf(int number) {
    long location = read(number);
    if (location < 0) {
      throw new IllegalStateException("block %d was removed".formatted(number));
    }
    return location;
  }

  boolean isAt(int number, long location) {
    return read(number) == location;
  }

  private long read(int number) {
    return pages.get(number / PAGE_NUMBERS).memory().getLong(number % PAGE_NUMBERS * Long.BYTES);
  }

  @Override
  public void close() {
    pages.forEach(OffHeapChunk::close);
  }
}
