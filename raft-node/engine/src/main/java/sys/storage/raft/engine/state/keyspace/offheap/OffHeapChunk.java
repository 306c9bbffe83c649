package sys.storage.raft.engine.state.keyspace.offheap;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.admin.remedy.Remedy;

/**
 * A piece of off-heap memory that is freed by {@link #close}, not by garbage collection. Any thread
 * may use it. An access after closing throws an exception, and never touches the freed memory.
 */
final class OffHeapChunk implements AutoCloseable {

  private final Arena arena;
  private final ByteBuffer memory;

  private OffHeapChunk(Arena arena, ByteBuffer memory) {
    this.arena = arena;
    this.memory = memory;
  }

  /**
   * Allocates a chunk.
   *
   * @throws IllegalStateException if the JVM cannot allocate that much off-heap memory
   */
  @SuppressWarnings("MustBeClosedChecker") // The chunk owns the arena, and closes it.
  static OffHeapChunk allocate(int bytes) {
    Arena arena = Arena.ofShared();
    try {
      return new OffHeapChunk(arena, arena.allocate(bytes).asByteBuffer());
    } catch (OutOfMemoryError full) {
      arena.close();
      throw new IllegalStateException(
          "no memory for keys and values. " + Remedy.MORE_MEMORY.text(), full);
    }
  }

  /**
   * Returns the big-endian bytes. Threads share the buffer, so they must give an index with each
   * access. The accessors of a memory segment would be far dearer to compile.
   */
  ByteBuffer memory() {
    return memory;
  }

  long size() {
    return memory.capacity();
  }

  boolean isOpen() {
    return arena.scope().isAlive();
  }

  /** Frees the memory. Idempotent. */
  @Override
  public void close() {
    if (isOpen()) {
      arena.close();
    }
  }
}
