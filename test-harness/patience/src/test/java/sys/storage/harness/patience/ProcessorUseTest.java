package sys.storage.harness.patience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.ProcessorUse.Seen;

class ProcessorUseTest {

  private static final long SECOND = 1_000_000_000;

  private final ProcessorUse.Sum sum = new ProcessorUse.Sum(2);

  @Test
  void loadBeyondOurProcessesCountsForOthers() {
    sum.own(Map.of(1L, 10 * SECOND));
    sum.add(SECOND, 1, sum.own(Map.of(1L, 10 * SECOND + SECOND / 2)), 10);
    sum.add(SECOND, 0.25, sum.own(Map.of(1L, 11 * SECOND)), 20);
    // Of 4 s on two cores: 1.5 s of the first two, and none of the 0.5 s of the others.
    assertThat(sum.average()).contains(new Seen(0.375, 15, 2));
  }

  @Test
  void aProcessThatBeganAndOneThatEndedCountAsOurs() {
    sum.own(Map.of(1L, 10 * SECOND, 2L, 5 * SECOND));
    sum.add(SECOND, 0.5, sum.own(Map.of(1L, 10 * SECOND, 3L, SECOND)), 1);
    assertThat(sum.average().orElseThrow().othersShare()).isEqualTo(0, within(0.001));
  }

  @Test
  void nothingIsSaidWhereTheSystemDoesNotTell() {
    sum.add(SECOND, -1, 0, -1);
    assertThat(sum.average()).isEmpty();
  }
}
