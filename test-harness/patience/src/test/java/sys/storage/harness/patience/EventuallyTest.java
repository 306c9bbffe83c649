package sys.storage.harness.patience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventuallyTest {

  private static final Duration BRIEF = Duration.ofMillis(50);

  private final AtomicInteger looks = new AtomicInteger();

  @Test
  void aValueThatFitsIsReturned() {
    assertThat(await().until(looks::incrementAndGet, n -> n == 3)).isEqualTo(3);
  }

  @Test
  void aTimeoutNamesTheConditionAndTheLastValue() {
    assertThatThrownBy(() -> await("a leader").atMost(BRIEF).until(() -> "n1", "n2"::equals))
        .isInstanceOf(AssertionError.class)
        .hasMessageMatching("a leader: not within [0-9]+ m?s.*; the last look gave n1");
  }

  @Test
  void theLastFailedAssertionIsTheCause() {
    assertThatThrownBy(() ->
            await().atMost(BRIEF).untilAsserted(() -> assertThat(looks.incrementAndGet()).isZero()))
        .hasMessageContaining("expected: 0")
        .hasCauseInstanceOf(AssertionError.class);
  }

  @Test
  void onlyTheNamedExceptionsMeanNotYet() {
    await()
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          if (looks.incrementAndGet() < 3) {
            throw new IOException("not yet");
          }
          return true;
        });
    assertThat(looks).hasValue(3);
    assertThatThrownBy(() ->
            await()
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                  throw new IllegalStateException("never");
                }))
        .hasMessageContaining("never");
  }

  @Test
  void aBreakBeginsTheTimeOfHoldingAnew() {
    long begun = System.nanoTime();
    await().during(BRIEF).pollInterval(BRIEF).until(() -> looks.incrementAndGet() != 2);
    assertThat(looks.get()).isGreaterThanOrEqualTo(4);
    assertThat(System.nanoTime() - begun).isGreaterThanOrEqualTo(3 * BRIEF.toNanos());
  }
}
