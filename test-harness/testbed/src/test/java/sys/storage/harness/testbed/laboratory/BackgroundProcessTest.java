package sys.storage.harness.testbed.laboratory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.kubernetes.machine.ProcessIdentity;
import sys.storage.harness.patience.Eventually;

class BackgroundProcessTest {

  private final Path directory;

  BackgroundProcessTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void leaveNothingRunning() {
    BackgroundProcess.find(directory, "sleeper").ifPresent(BackgroundProcess::kill);
  }

  @Test
  void isFoundAgainByItsPidFile() {
    BackgroundProcess started = start("exec sleep 60");
    assertThat(BackgroundProcess.find(directory, "sleeper"))
        .hasValueSatisfying(found -> assertThat(found.pid()).isEqualTo(started.pid()));
  }

  @Test
  void isNotFoundOnceItIsKilled() {
    BackgroundProcess started = start("exec sleep 60");
    started.kill();
    assertThat(started.alive()).isFalse();
    assertThat(BackgroundProcess.find(directory, "sleeper")).isEmpty();
  }

  @Test
  void isNotFoundOnceItHasEndedThoughNobodyHasWaitedForIt() throws IOException {
    // A shell that has become another program does not wait for its child.
    Process parent =
        new ProcessBuilder("/bin/sh", "-c", "sleep 0.5 & echo $!; exec sleep 60").start();
    try (BufferedReader output = parent.inputReader()) {
      long child = Long.parseLong(output.readLine());
      Files.writeString(
          directory.resolve("sleeper.pid"),
          ProcessIdentity.of(ProcessHandle.of(child).orElseThrow()).text());
      assertThat(BackgroundProcess.find(directory, "sleeper")).isPresent();
      Eventually.await().until(() -> BackgroundProcess.find(directory, "sleeper").isEmpty());
    } finally {
      parent.destroyForcibly();
    }
  }

  @Test
  void isKilledWhenItDoesNotHeedTheRequestToStop() {
    BackgroundProcess started = start("trap '' TERM; echo deaf; while :; do sleep 0.1; done");
    Waiting.until(
        "sleeper", started, Duration.ofSeconds(5), () -> started.logTail(1).contains("deaf"));
    started.stop(Duration.ofMillis(200));
    assertThat(started.alive()).isFalse();
  }

  @Test
  void anotherProcessWithTheSamePidIsNotTakenForIt() throws IOException {
    long other = ProcessHandle.current().pid();
    Files.writeString(directory.resolve("sleeper.pid"), other + " 12345\n");
    assertThat(BackgroundProcess.find(directory, "sleeper")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "soon", "%d", "%d 12345"})
  void isFoundByItsLogWhereThePidFileIsDamagedOrTheClockWasSet(String damaged) throws IOException {
    assumeThat(Path.of("/proc/self/fd")).exists();
    BackgroundProcess started = start("exec sleep 60");
    Files.writeString(directory.resolve("sleeper.pid"), damaged.formatted(started.pid()));
    assertThat(BackgroundProcess.find(directory, "sleeper"))
        .hasValueSatisfying(found -> assertThat(found.pid()).isEqualTo(started.pid()));
  }

  @Test
  void aPlaceThatCannotBeWrittenToIsNamed() {
    assertThatThrownBy(() ->
            BackgroundProcess.start(
                directory.resolve("gone"), "sleeper", List.of("true"), Map.of()))
        .isInstanceOf(LaboratoryException.class)
        .hasMessageContaining("cannot start the sleeper in " + directory.resolve("gone"))
        .hasMessageContaining("--home");
  }

  @Test
  void theEndOfItsLogTellsWhyItEnded() {
    BackgroundProcess started = start("echo no such port; exit 1");
    assertThatThrownBy(() -> Waiting.until("sleeper", started, Duration.ofSeconds(5), () -> false))
        .isInstanceOf(LaboratoryException.class)
        .hasMessageContaining("exited during start-up")
        .hasMessageContaining("no such port");
  }

  private BackgroundProcess start(String script) {
    return BackgroundProcess.start(
        directory, "sleeper", List.of("/bin/sh", "-c", script), Map.of());
  }
}
