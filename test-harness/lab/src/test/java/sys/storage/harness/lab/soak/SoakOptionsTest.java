package sys.storage.harness.lab.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SoakOptionsTest {

  private static final Set<FaultKind> ALL = EnumSet.allOf(FaultKind.class);
  private static final Set<FaultKind> NO_WIPE = EnumSet.complementOf(EnumSet.of(FaultKind.WIPE));
  private static final SoakOptions FULL = lasting(5);

  @Test
  void aRunLastsItsDurationEvenIfItHasDoneEnough() {
    assertThat(FULL.continues(Duration.ofSeconds(299), 200_000, ALL)).isTrue();
    assertThat(FULL.continues(Duration.ofMinutes(5), 100_000, ALL)).isFalse();
  }

  @Test
  void aRunContinuesWhileOperationsOrKindsOfFaultAreMissing() {
    assertThat(FULL.continues(Duration.ofMinutes(6), 99_999, ALL)).isTrue();
    assertThat(FULL.continues(Duration.ofMinutes(6), 100_000, NO_WIPE)).isTrue();
  }

  @Test
  void aShortRunDoesNotWaitForEveryKindOfFault() {
    assertThat(lasting(1).continues(Duration.ofMinutes(1), 1_000, Set.of())).isFalse();
    assertThat(lasting(1).continues(Duration.ofMinutes(1), 999, Set.of())).isTrue();
  }

  @Test
  void aClusterThatServesNothingCannotKeepTheRunGoing() {
    assertThat(FULL.continues(Duration.ofMinutes(20).minusSeconds(1), 0, ALL)).isTrue();
    assertThat(FULL.continues(Duration.ofMinutes(20), 0, ALL)).isFalse();
    assertThat(lasting(60).continues(Duration.ofMinutes(75), 0, ALL)).isFalse();
  }

  private static SoakOptions lasting(int minutes) {
    return new SoakOptions(Duration.ofMinutes(minutes), 1, 8, Path.of("target"));
  }
}
