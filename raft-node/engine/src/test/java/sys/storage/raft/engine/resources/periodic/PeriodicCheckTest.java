package sys.storage.raft.engine.resources.periodic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PeriodicCheckTest {

  private static final Duration INTERVAL = Duration.ofMillis(2);

  @Test
  void checksThatBeganAtDifferentTimesRunAtTheSameInstants() {
    for (long now = 0; now < 3_000; now += 7) {
      long delay = PeriodicCheck.delayNanos(now, 500);
      assertThat((now + delay) % 500).isZero();
      assertThat(delay).isBetween(250L, 750L);
    }
  }

  @Test
  void aRoundThatHangsIsNotStartedAgainAndDelaysNoOtherCheck() throws InterruptedException {
    var rounds = new Semaphore(0);
    var hang = new CountDownLatch(1);
    PeriodicCheck.Round hanging =
        () -> {
          rounds.release();
          hang.await();
        };
    try (var _ = PeriodicCheck.whenDue("hanging", INTERVAL, () -> true, hanging)) {
      rounds.acquire();
      awaitLooks();
      assertThat(rounds.availablePermits()).isZero();
      hang.countDown();
      rounds.acquire();
    }
  }

  @Test
  void noRoundStartsUnlessOneIsDueAndTheCheckIsOpen() throws InterruptedException {
    var due = new AtomicBoolean();
    var rounds = new Semaphore(0);
    try (var _ = PeriodicCheck.whenDue("idle", INTERVAL, due::get, rounds::release)) {
      awaitLooks();
    }
    awaitLooks();
    due.set(true);
    awaitLooks();
    assertThat(rounds.availablePermits()).isZero();
  }

  private static void awaitLooks() throws InterruptedException {
    var looks = new CountDownLatch(10);
    try (var _ = PeriodicCheck.every(INTERVAL, looks::countDown)) {
      looks.await();
    }
  }
}
