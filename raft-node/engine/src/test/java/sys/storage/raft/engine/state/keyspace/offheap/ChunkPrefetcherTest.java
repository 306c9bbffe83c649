package sys.storage.raft.engine.state.keyspace.offheap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class ChunkPrefetcherTest {

  private final List<OffHeapChunk> allocated = new CopyOnWriteArrayList<>();
  private final List<Thread> allocators = new CopyOnWriteArrayList<>();
  private final ChunkPrefetcher prefetcher = new ChunkPrefetcher(this::allocate);

  private OffHeapChunk allocate() {
    OffHeapChunk chunk = OffHeapChunk.allocate(16);
    allocated.add(chunk);
    allocators.add(Thread.currentThread());
    return chunk;
  }

  private List<OffHeapChunk> take(int count) {
    var taken = new ArrayList<OffHeapChunk>();
    while (taken.size() < count) {
      taken.add(prefetcher.take());
    }
    return taken;
  }

  @Test
  void aSmallLoadAllocatesNothingAhead() {
    List<OffHeapChunk> taken = take(ChunkPrefetcher.TAKEN_PER_PREFETCHED - 1);
    prefetcher.close();
    assertThat(allocated).isEqualTo(taken);
    assertThat(allocators).containsOnly(Thread.currentThread());
  }

  @Test
  void closingFreesExactlyTheChunksThatWereNotTaken() {
    List<OffHeapChunk> taken = take(3 * ChunkPrefetcher.TAKEN_PER_PREFETCHED);
    prefetcher.close();
    assertThat(allocators.getLast()).isNotSameAs(Thread.currentThread());
    assertThat(allocated).hasSize(taken.size() + 3);
    assertThat(allocated).filteredOn(OffHeapChunk::isOpen).isEqualTo(taken);
  }

  @Test
  void afterClosingTheCallerAllocates() {
    prefetcher.close();
    assertThat(take(2 * ChunkPrefetcher.TAKEN_PER_PREFETCHED)).isEqualTo(allocated);
    assertThat(allocators).containsOnly(Thread.currentThread());
  }
}
