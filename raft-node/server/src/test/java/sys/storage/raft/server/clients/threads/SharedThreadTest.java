package sys.storage.raft.server.clients.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SharedThreadTest {

  private final SharedThread thread = new SharedThread();
  private final BlockingQueue<String> steps = new LinkedBlockingQueue<>();

  private void expect(String... expected) throws InterruptedException {
    var seen = new ArrayList<String>();
    while (seen.size() < expected.length) {
      seen.add(steps.take());
    }
    assertThat(seen).containsExactly(expected);
  }

  private void workAndFlush(String name) {
    steps.add(name);
    thread.afterBatch(() -> steps.add("flush " + name));
  }

  @Test
  void tasksOfOneBatchFlushTogether() throws InterruptedException {
    thread.execute(() -> {
      thread.execute(() -> workAndFlush("b"));
      workAndFlush("a");
    });

    expect("a", "b", "flush a", "flush b");
  }

  @Test
  void taskThatLeavesDelaysNeitherEarlierNorLaterTasks() throws InterruptedException {
    var clientRead = new Semaphore(0);
    Runnable slow =
        () -> {
          thread.leave();
          clientRead.acquireUninterruptibly();
          workAndFlush("slow");
        };
    thread.execute(() -> {
      thread.execute(slow);
      thread.execute(() -> workAndFlush("b"));
      workAndFlush("a");
    });

    expect("a", "flush a", "b", "flush b");
    clientRead.release();
    expect("slow", "flush slow");
  }

  @Test
  void batchEndsAlthoughMoreTasksWait() throws Exception {
    var othersBeforeFlush = new CompletableFuture<Integer>();
    thread.execute(() -> {
      thread.afterBatch(() -> othersBeforeFlush.complete(steps.size()));
      for (int i = 0; i < 2 * SharedThread.BATCH_TASKS; i++) {
        thread.execute(() -> steps.add("other"));
      }
    });

    assertThat(othersBeforeFlush.get()).isEqualTo(SharedThread.BATCH_TASKS - 1);
  }

  @Test
  void everyTaskFromConcurrentThreadsFlushes() throws InterruptedException {
    int tasks = 20_000;
    var flushed = new Semaphore(0);
    Runnable staying = () -> thread.afterBatch(flushed::release);
    Runnable leaving =
        () -> {
          thread.leave();
          staying.run();
        };
    IntStream.range(0, tasks)
        .parallel()
        .forEach(i -> thread.execute(i % 7 == 0 ? leaving : staying));

    flushed.acquire(tasks);
    assertThat(flushed.availablePermits()).isZero();
  }
}
