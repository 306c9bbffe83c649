package sys.storage.harness.kubernetes.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.kubernetes.machine.ProcessIdentity.Start;

class ProcessIdentityTest {
  private static final ProcessHandle SELF = ProcessHandle.current();

  @Test
  void aProcessIsFoundByWhatWasWrittenDown() {
    assertThat(ProcessIdentity.parse(ProcessIdentity.of(SELF).text() + "\n"))
        .hasValueSatisfying(identity -> assertThat(identity.find()).contains(SELF));
  }

  @Test
  void onLinuxNoClockIsAsked() {
    assumeThat(Path.of("/proc/self/stat")).exists();
    assertThat(ProcessIdentity.of(SELF).start()).isInstanceOf(Start.SinceBoot.class);
  }

  @Test
  void anotherProcessOfThatPidIsNotTakenForIt() {
    assumeThat(Path.of("/proc/self/stat")).exists();
    Start.SinceBoot start = (Start.SinceBoot) ProcessIdentity.of(SELF).start();
    assertThat(found(new Start.SinceBoot(start.ticks() - 1, start.bootId()))).isFalse();
    String otherBoot = "00000000-0000-4000-8000-000000000000";
    assertThat(found(new Start.SinceBoot(start.ticks(), otherBoot))).isFalse();
  }

  @Test
  void aFileOfTheFirstReleaseIsUnderstood() {
    long started = SELF.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    assertThat(ProcessIdentity.parse(SELF.pid() + " " + (started + 500)))
        .hasValueSatisfying(identity -> assertThat(identity.find()).contains(SELF));
    assertThat(found(new Start.ByClock(started + 3_000))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "12", "12 soon", "12 34 56", "-1 5"})
  void invalidTextGivesNoIdentity(String text) {
    assertThat(ProcessIdentity.parse(text)).isEmpty();
  }

  @Test
  void aNameWithParenthesesDoesNotMoveTheFields() {
    String fields = " Z 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 72022 99";
    assertThat(ProcessStat.parse("7 (a) R (b)" + fields)).contains(new ProcessStat('Z', 72022));
    assertThat(ProcessStat.parse("7 (sh) S 1")).isEmpty();
  }

  private static boolean found(Start start) {
    return new ProcessIdentity(SELF.pid(), start).find().isPresent();
  }
}
