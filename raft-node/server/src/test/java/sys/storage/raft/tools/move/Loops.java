package sys.storage.raft.tools.move;

import static sys.storage.harness.patience.Eventually.await;

import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;

/** Threads that each repeat one step of a client. */
final class Loops implements Closeable {
  private final Journal journal;
  private final List<Thread> threads = new ArrayList<>();

  Loops(Journal journal) {
    this.journal = journal;
  }

  void repeat(String name, long pauseMillis, Runnable step) {
    threads.add(
        Thread.ofPlatform()
            .name(name)
            .daemon()
            .uncaughtExceptionHandler((_, failure) -> journal.fail(failure))
            .start(() -> loop(pauseMillis, step)));
  }

  private static void loop(long pauseMillis, Runnable step) {
    try {
      while (true) {
        try {
          step.run();
        } catch (StatusRuntimeException _) {
          // Faults make calls fail. Endpoints counts those, and the run waits for progress.
          Thread.sleep(50);
        }
        Thread.sleep(pauseMillis);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the current threads. New ones may be added afterwards. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    await("the end of the clients").until(() -> threads.stream().noneMatch(Thread::isAlive));
    threads.clear();
  }
}
