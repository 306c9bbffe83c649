package sys.storage.raft.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimeoutSweeperTest {

  @Test
  void anAnswerThatDoesNotComeFailsAndTheOthersStay() throws Exception {
    var answered = new CompletableFuture<String>();
    var late = new CompletableFuture<String>();
    try (var limit = new TimeoutSweeper(300, () -> false)) {
      limit.watch(answered);
      limit.watch(late);
      answered.complete("in time");
      assertThatThrownBy(() -> late.get()).hasCauseInstanceOf(TimeoutException.class);
    }
    assertThat(answered.get()).isEqualTo("in time");
  }

  @Test
  void theTimeOfALongCommandDoesNotCount() {
    var looks = new AtomicInteger();
    var busy = new AtomicBoolean(true);
    try (var sweeper = new TimeoutSweeper(150, () -> looks.incrementAndGet() > 0 && busy.get())) {
      var answer = new CompletableFuture<String>();
      sweeper.watch(answer);
      await().until(() -> looks.get() > 3);
      assertThat(answer).isNotDone();

      busy.set(false);
      await().until(answer::isCompletedExceptionally);
    }
  }

  /** On a follower, each check sends a request to the leader. */
  @Test
  void anIdleSweeperChecksNothingUntilItGetsAFuture() {
    var idleChecks = new AtomicInteger();
    var activeChecks = new AtomicInteger();
    try (var idle = new TimeoutSweeper(150, () -> idleChecks.incrementAndGet() < 0);
        var active = new TimeoutSweeper(150, () -> activeChecks.incrementAndGet() > 0)) {
      var answer = new CompletableFuture<String>();
      idle.watch(answer);
      await().until(answer::isCompletedExceptionally);
      int checksWhileWatching = idleChecks.get();

      active.watch(new CompletableFuture<String>());
      int begin = activeChecks.get();
      await().until(() -> activeChecks.get() > begin + 3);
      assertThat(idleChecks).hasValue(checksWhileWatching);

      var next = new CompletableFuture<String>();
      idle.watch(next);
      await().until(next::isCompletedExceptionally);
    }
  }
}
