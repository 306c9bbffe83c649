package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;

class BudgetedThreadPoolTest {

  private static final int TASKS = 40;

  private final AtomicInteger granted = new AtomicInteger();
  private final AtomicLong now = new AtomicLong();
  private final ThreadFallback fallback =
      new ThreadFallback(
          start -> {
            if (granted.getAndDecrement() <= 0) {
              throw new OutOfMemoryError("unable to create native thread");
            }
            start.run();
          },
          now::get);

  @ParameterizedTest
  @CsvSource({"5, 1000", "1000, 5"})
  void tasksBeyondTheBudgetOrTheSystemsLimitRunOnVirtualThreads(int budget, int systemLimit)
      throws Exception {
    granted.set(systemLimit);
    var pool = new BudgetedThreadPool("test", 1, TASKS, budget, fallback);
    var running = new ConcurrentLinkedQueue<Thread>();
    var end = new CompletableFuture<Boolean>();
    pool.start();
    try {
      for (int i = 0; i < TASKS; i++) {
        pool.execute(() -> {
          running.add(Thread.currentThread());
          var _ = end.join();
        });
      }
      await().atMost(Duration.ofSeconds(10)).until(() -> running.size() == TASKS);
      assertThat(running).filteredOn(thread -> !thread.isVirtual()).hasSize(5);
    } finally {
      end.complete(true);
      pool.stop();
    }

    granted.set(1);
    now.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(fallback.start("later", () -> {}).isVirtual()).isFalse();
  }
}
