package sys.storage.raft.node.state.offheap;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import sys.storage.raft.node.remedy.Remedy;

/**
 * A piece of off-heap memory that is freed by {@link #close}, not by garbage collection. Any thread
 * may use it. An access after closing throws an exception, and never touches the freed memory.
 */
record OffHeapChunk(Arena arena, MemorySegment memory) implements AutoCloseable {

  /**
   * Allocates a chunk.
   *
   * @throws IllegalStateException if the JVM cannot allocate that much off-heap memory
   */
  static OffHeapChunk allocate(int bytes) {
    Arena arena = Arena.ofShared();
    try {
      return new OffHeapChunk(arena, arena.allocate(bytes));
    } catch (OutOfMemoryError full) {
      arena.close();
      throw new IllegalStateException(
          "no memory for keys and values. " + Remedy.MORE_MEMORY.text(), full);
    }
  }

  long size() {
    return memory.byteSize();
  }

  /** Frees the memory. Idempotent. */
  @Override
  public void close() {
    if (arena.scope().isAlive()) {
      arena.close();
    }
  }
}
