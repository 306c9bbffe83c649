package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import sys.storage.harness.bench.SnapshotCycle.Reading;

class SnapshotCycleTest {

  @Test
  void theSnapshotIsSpreadOverTheTimeThatTheSteadyLoadNeedsForTheLog() {
    assertThat(cycle(0.001).bytesPerSecond()).isCloseTo(500e3 + 200e3 + 2e9 / 5_000, within(1.0));
  }

  @Test
  void aLimitThatSinglePutsReachEarlierShortensTheCycle() {
    assertThat(cycle(0.01).bytesPerSecond()).isCloseTo(500e3 + 200e3 + 2e9 / 1_000, within(1.0));
  }

  /** A snapshot of 2 GB follows 1 GB of log. Each second, the load logs 200 kB and writes 500. */
  private static SnapshotCycle cycle(double dueRatioAfterTenSeconds) {
    return new SnapshotCycle(
        new Reading(100, 1_000e6, 1e9, 0.99, 1, false),
        new Reading(130, 3_015e6, 6e6, 0, 2, false),
        new Reading(140, 3_020e6, 8e6, dueRatioAfterTenSeconds, 2, false));
  }
}
