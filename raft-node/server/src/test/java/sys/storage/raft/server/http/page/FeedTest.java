package sys.storage.raft.server.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class FeedTest {

  private static final long WAIT_MILLIS = 60_000;

  private final Source feed = new Source();

  private static final class Source extends Feed<Integer> {
    private final List<String> deeds = new ArrayList<>();
    private Consumer<Integer> taker = _ -> {};

    @Override
    protected Runnable begin(Consumer<Integer> taker) {
      deeds.add("begin");
      this.taker = taker;
      return () -> deeds.add("end");
    }

    @Override
    protected Integer stateOf(Integer item) {
      return -item;
    }
  }

  @Test
  void nothingIsDoneWhileNobodyReads() throws Exception {
    assertThat(feed.deeds).isEmpty();
    try (var first = feed.read()) {
      try (var second = feed.read()) {
        feed.taker.accept(1);
        assertThat(second.take(WAIT_MILLIS)).containsExactly(1);
      }
      assertThat(first.take(WAIT_MILLIS)).containsExactly(1);
      assertThat(feed.deeds).containsExactly("begin");
    }
    assertThat(feed.deeds).containsExactly("begin", "end");
  }

  @Test
  void aSlowReaderMissesWhatIsOldAndHoldsNobodyUp() throws Exception {
    try (var slow = feed.read();
        var quick = feed.read()) {
      for (int i = 1; i <= 1_000; i++) {
        feed.taker.accept(i);
        assertThat(quick.take(WAIT_MILLIS)).containsExactly(i);
      }
      assertThat(slow.take(WAIT_MILLIS)).hasSizeLessThan(100).endsWith(999, 1_000);
      assertThat(slow.take(0)).isEmpty();
    }
  }

  @Test
  void lateDataOfAnEarlierRunIsDropped() throws Exception {
    feed.read().close();
    Consumer<Integer> earlier = feed.taker;
    try (var reader = feed.read()) {
      earlier.accept(1);
      feed.taker.accept(2);
      assertThat(reader.take(WAIT_MILLIS)).containsExactly(2);
    }
  }

  @Test
  void aLateReaderStartsWithThePresentState() throws Exception {
    try (var early = feed.read()) {
      List.of(1, 2, 3).forEach(feed.taker);
      try (var late = feed.read()) {
        feed.taker.accept(4);
        assertThat(late.take(WAIT_MILLIS)).containsExactly(-3);
        assertThat(late.take(WAIT_MILLIS)).containsExactly(4);
      }
      assertThat(early.take(WAIT_MILLIS)).containsExactly(1, 2, 3, 4);
    }
  }
}
