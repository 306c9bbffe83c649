package sys.storage.raft.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.member.RetryableRefusal.Why;

class RetriesTest {

  /** Returns the number of attempts at a request whose third attempt would succeed. */
  private static int attempts(Duration leaderWait, Optional<Why> refusal) {
    var attempts = new AtomicInteger();
    Supplier<CompletableFuture<Integer>> attempt =
        () ->
            attempts.incrementAndGet() < 3
                ? CompletableFuture.failedFuture(new IOException())
                : CompletableFuture.completedFuture(3);
    var clock = new ManualScheduler();
    CompletableFuture<Integer> result =
        new Retries<>(clock, () -> 1, leaderWait, attempt, _ -> refusal).after(attempt.get());
    clock.pass(Duration.ofSeconds(1));
    return result.exceptionally(_ -> attempts.get()).resultNow();
  }

  @Test
  void aNewLeaderIsAskedAfterAFrozenLeaderHasUsedUpTheWait() {
    var clock = new ManualScheduler();
    var term = new AtomicLong(1);
    var frozen = new CompletableFuture<String>();
    CompletableFuture<String> result =
        new Retries<>(
                clock,
                term::get,
                Duration.ofSeconds(1),
                () -> term.get() == 1 ? frozen : CompletableFuture.completedFuture("answered"),
                _ -> Optional.of(Why.NOT_LEADING))
            .after(frozen);
    clock.pass(Duration.ofSeconds(2));
    term.set(2);
    frozen.completeExceptionally(new IOException());
    clock.pass(Duration.ofSeconds(1));
    assertThat(result).isCompletedWithValue("answered");
  }

  @Test
  void aRequestWaitsForALeaderUntilItsLimit() {
    assertThat(attempts(Duration.ofHours(1), Optional.of(Why.NOT_LEADING))).isEqualTo(3);
    assertThat(attempts(Duration.ZERO, Optional.of(Why.NOT_LEADING))).isEqualTo(1);
  }

  @Test
  void thatLimitDoesNotApplyToAnOverloadedLeader() {
    assertThat(attempts(Duration.ZERO, Optional.of(Why.OVERLOADED))).isEqualTo(3);
  }

  @Test
  void aRequestThatMayHaveBeenExecutedIsNotRepeated() {
    assertThat(attempts(Duration.ofHours(1), Optional.empty())).isEqualTo(1);
  }

  @Test
  void theTimeAtAnOverloadedLeaderIsNoTimeWithoutALeader() {
    var clock = new ManualScheduler();
    var refusals =
        new ArrayDeque<>(List.of(Why.OVERLOADED, Why.OVERLOADED, Why.OVERLOADED, Why.NOT_LEADING));
    CompletableFuture<String> result =
        new Retries<String>(
                clock,
                () -> 1,
                Duration.ofMillis(100),
                () ->
                    refusals.isEmpty()
                        ? CompletableFuture.completedFuture("answered")
                        : CompletableFuture.failedFuture(new IOException()),
                _ -> Optional.of(refusals.remove()))
            .after(CompletableFuture.failedFuture(new IOException()));
    clock.pass(Duration.ofSeconds(1));
    assertThat(result).isCompletedWithValue("answered");
  }
}
