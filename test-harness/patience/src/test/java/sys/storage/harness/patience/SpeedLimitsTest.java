package sys.storage.harness.patience;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpeedLimitsTest {
  private static void judge(int seconds, double othersShare) {
    SpeedLimits.judge(
        "the pause",
        Duration.ofSeconds(seconds),
        Duration.ofSeconds(5),
        Optional.of(new ProcessorUse.Seen(othersShare, 1, 2)));
  }

  @Test
  void aSlowResultFailsOnlyOnAnIdleMachine() {
    judge(5, 0);
    judge(6, 0.9);
    assertThatThrownBy(() -> judge(6, 0))
        .hasMessage("the pause took 6000 ms, and the limit is 5000 ms");
  }
}
