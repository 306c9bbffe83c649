package sys.storage.raft.engine.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TransferThrottleTest {

  private static final int MEBIBYTE = 1 << 20;

  @Test
  void aWaitForTheSnapshotDoesNotLetTheTransferExceedItsRate() throws InterruptedException {
    var waitedNanos = new AtomicLong();
    var pace = new TransferThrottle(100, () -> System.nanoTime() + waitedNanos.get());
    waitedNanos.set(Duration.ofMinutes(1).toNanos());
    long begin = System.nanoTime();

    for (int i = 0; i < 11; i++) {
      pace.passed(MEBIBYTE);
    }

    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(99));
  }
}
