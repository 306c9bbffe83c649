package sys.storage.raft.node.admin;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.node.fallback.ThreadFallback;

/** Repeats a blocking check on its own thread until it is closed. */
public final class PeriodicCheck implements AutoCloseable {

  /** One round of the check. */
  public interface Round {
    void run() throws InterruptedException;
  }

  private final CountDownLatch closed = new CountDownLatch(1);

  private PeriodicCheck() {}

  public static PeriodicCheck start(String name, Duration interval, Round round) {
    var check = new PeriodicCheck();
    // A virtual thread would occupy its carrier while the disk hangs.
    ThreadFallback.PROCESS.start(name, () -> check.repeat(interval, round));
    return check;
  }

  private void repeat(Duration interval, Round round) {
    try {
      while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
        round.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
