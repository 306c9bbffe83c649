package sys.storage.raft.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.Problem;

class RequestMemoryBudgetTest {

  private final RequestMemoryBudget memory = new RequestMemoryBudget(100, 0, Duration.ofSeconds(2));

  @Test
  void whatIsTakenAndGivenBackCanBeTakenAgain() {
    for (int i = 0; i < 3; i++) {
      RequestMemoryBudget.Reservation request = memory.newReservation();
      request.take(60);
      request.take(40);
      request.giveBack();
    }
  }

  @Test
  void aRequestLargerThanAllMemoryGetsAllOfIt() {
    RequestMemoryBudget.Reservation large = memory.newReservation();
    large.take(Integer.MAX_VALUE);
    large.take(Integer.MAX_VALUE);
    assertOverloaded(memory.newReservation(), 1);
    large.giveBack();
    memory.newReservation().take(100);
  }

  @Test
  void whoFindsNoneLeftIsTurnedAwayAndHasTakenNothing() {
    RequestMemoryBudget.Reservation first = memory.newReservation();
    RequestMemoryBudget.Reservation second = memory.newReservation();
    first.take(60);
    assertOverloaded(second, 60);
    second.take(40);
    first.giveBack();
    second.giveBack();
    memory.newReservation().take(100);
  }

  @Test
  void whoWaitsGetsWhatAnotherGivesBack() {
    RequestMemoryBudget.Reservation first = memory.newReservation();
    first.take(100);
    var second = CompletableFuture.runAsync(() -> memory.newReservation().take(100));
    first.giveBack();
    await().until(second::isDone);
    assertThat(second).isCompleted();
  }

  @Test
  void whatHadToWaitIsReadAnew() {
    RequestMemoryBudget.Reservation first = memory.newReservation();
    RequestMemoryBudget.Reservation second = memory.newReservation();
    first.take(100);
    var reads = new AtomicInteger();
    var read =
        CompletableFuture.supplyAsync(
            () -> second.read(() -> 10 * reads.incrementAndGet(), size -> size));
    await().until(() -> reads.get() == 1);
    first.giveBack();
    await().until(read::isDone);
    assertThat(read).isCompletedWithValue(20);
    assertOverloaded(memory.newReservation(), 81);
    memory.newReservation().take(80);
  }

  @Test
  void aFailedReadTakesNothing() {
    RequestMemoryBudget.Reservation request = memory.newReservation();
    assertThatThrownBy(
            () ->
                request.read(
                    () -> {
                      throw new IllegalStateException("no");
                    },
                    _ -> 100))
        .hasMessage("no");
    memory.newReservation().take(100);
    assertOverloaded(memory.newReservation(), 1);
  }

  private static void assertOverloaded(RequestMemoryBudget.Reservation request, int bytes) {
    assertThatThrownBy(() -> request.take(bytes))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().status()).isEqualTo(503);
              assertThat(e.problem().type()).isEqualTo(Problem.OVERLOADED);
            });
  }
}
