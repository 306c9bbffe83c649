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
  void garbageIsCollectedEachTimeTheHeapHasGrownByAnEighth() {
    observe(42, 45, 46, 42, 47);

    assertThat(collectedAt).containsExactly(46L, 47L);
  }

  @Test
  void theThresholdFollowsTheLiveObjects() {
    live = 80;
    observe(80, 80, 90);
    live = 40;
    observe(40, 46);

    assertThat(collectedAt).containsExactly(80L, 46L);
  }
}
