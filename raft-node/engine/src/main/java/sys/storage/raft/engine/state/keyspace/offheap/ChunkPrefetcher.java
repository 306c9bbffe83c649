package sys.storage.raft.engine.state.keyspace.offheap;

import com.google.common.base.Throwables;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Allocates chunks for a bulk load in a second thread. The page faults of new memory would
 * otherwise take a third of the loading thread's time. Not thread-safe.
 */
final class ChunkPrefetcher implements AutoCloseable {

  /**
   * The prefetcher works ahead by one chunk per this many that were taken. A small load therefore
   * starts no thread, and the extra chunks fit into the memory that the data must leave free.
   */
  static final int TAKEN_PER_PREFETCHED = 128;

  private static final int MOST_PREFETCHED = 16;

  private final Supplier<OffHeapChunk> allocation;
  private final ArrayDeque<CompletableFuture<OffHeapChunk>> prefetched = new ArrayDeque<>();
  private final ExecutorService allocator =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("chunk-prefetcher").factory());
  private int taken;

  ChunkPrefetcher(Supplier<OffHeapChunk> allocation) {
    this.allocation = allocation;
  }

  /** Returns a new chunk. After {@link #close}, the calling thread allocates it. */
  OffHeapChunk take() {
    OffHeapChunk chunk = prefetched.isEmpty() ? allocation.get() : await(prefetched.remove());
    taken++;
    int wanted = Math.min(MOST_PREFETCHED, taken / TAKEN_PER_PREFETCHED);
    while (!allocator.isShutdown() && prefetched.size() < wanted) {
      try {
        prefetched.add(CompletableFuture.supplyAsync(allocation, allocator));
      } catch (OutOfMemoryError _) {
        allocator.shutdown(); // The system refuses the thread, so the caller allocates.
      }
    }
    return chunk;
  }

  private static OffHeapChunk await(CompletableFuture<OffHeapChunk> pending) {
    try {
      return pending.join();
    } catch (CompletionException failure) {
      Throwables.throwIfUnchecked(pending.exceptionNow());
      throw failure;
    }
  }

  /** Ends the thread, and frees the chunks that were not taken. Idempotent. */
  @Override
  public void close() {
    allocator.shutdown();
    while (!prefetched.isEmpty()) {
      try {
        prefetched.remove().join().close();
      } catch (CompletionException _) {
        // A failed allocation holds no memory.
      }
    }
  }
}
