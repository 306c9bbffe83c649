package sys.storage.raft.tools.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StepsTest {

  private int steps;

  /** The pauses between the three steps add up to more than the timeout. */
  private void repeat(boolean moves, boolean sinceProgress) throws Exception {
    Steps.repeat(
        () -> {
          if (++steps < 3) {
            throw new Steps.NotYet("behind", moves);
          }
          return true;
        },
        new Steps.Timeout(Duration.ofMillis(100), sinceProgress),
        _ -> {});
  }

  @Test
  void progressExtendsTheDefaultTimeout() throws Exception {
    repeat(true, true);
    assertThat(steps).isEqualTo(3);
  }

  @Test
  void theDefaultTimeoutEndsAChangeWithoutProgress() {
    assertThatThrownBy(() -> repeat(false, true)).hasMessageContaining("without progress");
  }

  @Test
  void anExplicitTimeoutIsFixed() {
    assertThatThrownBy(() -> repeat(true, false)).hasMessageContaining("not complete");
  }
}
