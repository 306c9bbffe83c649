package sys.storage.raft.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TimeoutSweeperTest {
  private final ManualScheduler clock = new ManualScheduler();
  private final AtomicBoolean busy = new AtomicBoolean();
  private final TimeoutSweeper sweeper = new TimeoutSweeper(clock, 5_000, busy::get);
  private final CompletableFuture<String> answer = new CompletableFuture<>();

  @Test
  void aMissingAnswerTimesOutAtTheLimit() {
    sweeper.watch(answer);
    clock.pass(Duration.ofSeconds(5));
    assertThat(answer).isNotDone();
    clock.pass(Duration.ofMillis(200));
    assertThat(answer.exceptionNow()).isInstanceOf(TimeoutException.class);
  }

  @Test
  void theTimeOfALongCommandDoesNotCount() {
    busy.set(true);
    sweeper.watch(answer);
    clock.pass(Duration.ofSeconds(20));
    assertThat(answer).isNotDone();
    busy.set(false);
    clock.pass(Duration.ofSeconds(6));
    assertThat(answer).isCompletedExceptionally();
  }

  @Test
  void aPauseOfTheProcessDoesNotCount() {
    sweeper.watch(answer);
    clock.pause(Duration.ofSeconds(20));
    clock.pass(Duration.ofSeconds(1));
    assertThat(answer).isNotDone();
  }

  @Test
  void anEarlyEndGivesTheLateResultAtTheNextSweep() {
    CompletableFuture<String> result = sweeper.orElse(answer, _ -> true, "late");
    clock.pass(Duration.ofMillis(200));
    assertThat(result).isCompletedWithValue("late");
  }

  @Test
  void aSweepWithOnlyAnsweredFuturesDoesNotAskWhetherTheClusterIsBusy() {
    var asked = new AtomicBoolean();
    new TimeoutSweeper(clock, 5_000, () -> asked.getAndSet(true)).watch(answer);
    answer.complete("in time");
    clock.pass(Duration.ofMillis(200));
    assertThat(asked).isFalse();
  }

  /** On a follower, each sweep sends a request to the leader. */
  @Test
  void anIdleSweeperChecksNothingUntilItGetsAFuture() {
    sweeper.watch(answer);
    answer.complete("in time");
    clock.pass(Duration.ofMillis(200));
    assertThat(clock.isIdle()).isTrue();
    var next = new CompletableFuture<String>();
    sweeper.watch(next);
    clock.pass(Duration.ofSeconds(6));
    assertThat(next).isCompletedExceptionally();
  }
}
