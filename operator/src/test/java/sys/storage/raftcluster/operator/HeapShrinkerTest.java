package sys.storage.raftcluster.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeapShrinkerTest {

  private long live = 40;
  private long heap = live;
  private final List<Long> collectedAt = new ArrayList<>();
  private final HeapShrinker shrinker = new HeapShrinker(() -> heap, this::collect);

  private void collect() {
    collectedAt.add(heap);
    heap = live;
  }

  private void observe(long... sizes) {
    for (long size : sizes) {
      heap = size;
      shrinker.check();
    }
  }

  @Test
  void garbageIsCollectedEachTimeTheHeapHasGrownByAQuarter() {
    observe(45, 50, 51, 45, 52);

    assertThat(collectedAt).containsExactly(51L, 52L);
  }

  @Test
  void theThresholdFollowsTheLiveObjects() {
    live = 80;
    observe(80, 80, 96);
    live = 40;
    observe(40, 51);

    assertThat(collectedAt).containsExactly(80L, 51L);
  }
}
