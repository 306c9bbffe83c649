package sys.storage.raft.engine.resources.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

class MemoryPoolTest {

  private static final int LIMIT = 1_000_000;
  private static final int LARGEST = LIMIT / 2;

  private final MemoryPool pool = new MemoryPool(Share.REQUESTS, LIMIT, Duration.ofMinutes(5));

  private Reservation holding(long bytes) {
    Reservation reservation = pool.newReservation();
    assertThat(reservation.tryTake(bytes)).isTrue();
    return reservation;
  }

  @Test
  void aRequestThatNeedsMoreThanThePoolGetsTheLargestReservation() {
    Reservation huge = holding(Integer.MAX_VALUE);
    huge.take(Integer.MAX_VALUE);
    assertThat(pool.usage().usedBytes()).isEqualTo(LARGEST);
    huge.giveBack();
    assertThat(pool.usage().usedBytes()).isZero();
  }

  @Test
  void aWaitingRequestGetsWhatAnotherFrees() {
    Reservation first = holding(LARGEST);
    CompletableFuture<Void> second = pool.newReservation().whenTaken(LARGEST);
    assertThat(second).isNotDone();
    first.giveBack();
    assertThat(second).isCompleted();
    assertThat(pool.usage())
        .returns((long) LARGEST, MemoryPool.Usage::usedBytes)
        .returns(1L, MemoryPool.Usage::waits);
  }

  @Test
  void aSmallRequestDoesNotWaitBehindLargeOnes() {
    var _ = holding(LARGEST);
    var _ = holding(LIMIT / 4);
    assertThat(pool.newReservation().whenTaken(MemoryPool.SMALL_BYTES + 1)).isNotDone();
    assertThat(pool.newReservation().whenTaken(MemoryPool.SMALL_BYTES)).isCompleted();
  }

  @Test
  void aLargeRequestDoesNotOvertakeALargerOne() {
    var _ = holding(LARGEST);
    Reservation larger = pool.newReservation();
    CompletableFuture<Void> earlier = larger.whenTaken(LARGEST);
    CompletableFuture<Void> later = pool.newReservation().whenTaken(LIMIT / 10);
    assertThat(later).isNotDone();

    larger.close();
    assertThat(earlier).isCancelled();
    assertThat(later).isCompleted();
  }

  @Test
  void aRequestThatWaitsTooLongIsToldTheLimitAndHoldsNothing() {
    var impatient = new MemoryPool(Share.REQUESTS, LIMIT, Duration.ofMillis(1));
    impatient.newReservation().take(LARGEST);
    assertThatThrownBy(() -> impatient.newReservation().take(LARGEST))
        .isInstanceOf(MemoryExhaustedException.class)
        .hasMessage("requests in progress have reached their limit of 1000000 bytes: retry later");
    assertThat(impatient.usage())
        .returns((long) LARGEST, MemoryPool.Usage::usedBytes)
        .returns(0, MemoryPool.Usage::waiting)
        .returns(1L, MemoryPool.Usage::refusals);
  }

  @Test
  void aClosedReservationTakesNothing() {
    Reservation closed = holding(100);
    closed.close();
    assertThat(closed.tryTake(1)).isFalse();
    assertThat(closed.tryCharge(1, 1)).isFalse();
    assertThat(closed.whenTaken(1)).isCancelled();
    assertThat(pool.usage().usedBytes()).isZero();
  }

  @Test
  void aChargeStopsAtItsFractionOfThePool() {
    Reservation connections = pool.newReservation();
    assertThat(connections.tryCharge(LIMIT * 9 / 10, 0.9)).isTrue();
    assertThat(connections.tryCharge(1, 0.9)).isFalse();
    assertThat(connections.tryCharge(LIMIT / 10, 1)).isTrue();
    assertThat(connections.tryCharge(1, 1)).isFalse();
  }

  @Test
  void aReadThatHadToWaitIsRepeated() {
    Reservation first = holding(LARGEST);
    var reads = new AtomicInteger();
    var read =
        CompletableFuture.supplyAsync(
            () -> pool.newReservation().read(reads::incrementAndGet, _ -> LARGEST));
    await().until(() -> pool.usage().waiting() == 1);
    first.giveBack();
    assertThat(read.join()).isEqualTo(2);
    assertThat(pool.usage().usedBytes()).isEqualTo(LARGEST);
  }

  @Test
  void aFailedReadTakesNothing() {
    assertThatThrownBy(() ->
            pool.newReservation()
                .read(
                    () -> {
                      throw new IllegalStateException("no");
                    },
                    _ -> 100))
        .hasMessage("no");
    assertThat(pool.usage().usedBytes()).isZero();
  }
}
