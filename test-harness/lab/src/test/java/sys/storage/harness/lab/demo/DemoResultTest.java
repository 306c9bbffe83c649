package sys.storage.harness.lab.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.ProcessorUse;
import sys.storage.harness.testbed.check.Verdict;
import sys.storage.harness.testbed.figures.Figure;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.Operation;
import sys.storage.harness.testbed.history.Operations;
import sys.storage.harness.testbed.terminal.Terminal;

class DemoResultTest {

  private static final long MILLISECOND = 1_000_000;

  @Test
  void anyViolationFailsTheDemo() {
    var clean = new Verdict("clean", "", List.of());
    var broken = new Verdict("broken", "", List.of("a write is gone"));
    assertThat(result(List.of(clean), Optional.empty()).passed()).isTrue();
    assertThat(result(List.of(clean, broken), Optional.empty()).passed()).isFalse();
  }

  @Test
  void aStepThatDidNotCompleteFailsTheDemo() {
    var clean = new Verdict("clean", "", List.of());
    assertThat(
            result(List.of(clean), Optional.of("5 of 5 members ready: not within 60 s")).passed())
        .isFalse();
  }

  @Test
  void nothingCheckedIsNothingProved() {
    assertThat(result(List.of(), Optional.empty()).passed()).isFalse();
  }

  @Test
  void thePauseOfAScalingIsItsOwn() {
    // Acknowledged every 10 ms for 2 s, but for a hole of 700 ms from 1,000 ms on.
    var operations = new ArrayList<Operation>();
    for (long at = 0; at <= 2000; at += 10) {
      if (at <= 1000 || at >= 1700) {
        operations.add(Operations.acknowledgedPut(at, at * MILLISECOND));
      }
    }
    var measured = new Measurements();
    measured.scaleOut(new Window(100 * MILLISECOND, 900 * MILLISECOND));
    measured.leaderKill(new Window(1000 * MILLISECOND, 1900 * MILLISECOND));
    var result =
        new DemoResult(
            List.of(), operations, measured, List.of(), Optional.empty(), Path.of("history"));
    assertThat(figure(result, "longest write pause while scaling").value()).isEqualTo(0.01);
    assertThat(figure(result, "longest write pause after killing the leader").value())
        .isEqualTo(0.7);
  }

  @Test
  void aNodesMemoryIsHeldToTheLimitThatWasSet() {
    var measured = new Measurements();
    measured.residentBytes("demo-0", 400_000_000);
    measured.residentBytes("demo-1", 600_000_000);
    measured.memoryLimit(512 << 20);
    Figure memory = figure(result(measured), "memory of the largest member");
    assertThat(memory.value()).isEqualTo(600);
    assertThat(memory.met()).isFalse();
  }

  @Test
  void aTargetSaysNothingWhereOthersUseTheProcessor() {
    assertThat(result(usedByOthers(0.1)).machineWasBusy()).isFalse();
    assertThat(result(usedByOthers(0.7)).machineWasBusy()).isTrue();
    assertThat(result(new Measurements()).machineWasBusy()).as("where nothing is known").isFalse();
  }

  @Test
  void theReportNamesTheLoadInPlaceOfAMiss() {
    Measurements busy = usedByOthers(0.7);
    busy.total(300_000 * MILLISECOND);
    assertThat(printed(result(busy)))
        .contains("machine too busy", "other processes used 70 %", "load average 9.5 on 2 cores")
        .doesNotContain("MISSED");
    Measurements idle = usedByOthers(0.1);
    idle.total(300_000 * MILLISECOND);
    assertThat(printed(result(idle))).contains("MISSED").doesNotContain("too busy");
  }

  private static Measurements usedByOthers(double share) {
    var measured = new Measurements();
    measured.processor(new ProcessorUse.Seen(share, 9.5, 2));
    return measured;
  }

  private static String printed(DemoResult result) {
    var bytes = new ByteArrayOutputStream();
    new Report(new Terminal(new PrintStream(bytes, true, UTF_8), false, false, 0)).print(result);
    return bytes.toString(UTF_8);
  }

  private static DemoResult result(Measurements measured) {
    return new DemoResult(
        List.of(), List.of(), measured, List.of(), Optional.empty(), Path.of("history"));
  }

  private static Figure figure(DemoResult result, String name) {
    return result.figures().stream()
        .filter(figure -> figure.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static DemoResult result(List<Verdict> verdicts, Optional<String> failure) {
    return new DemoResult(
        List.of(), List.of(), new Measurements(), verdicts, failure, Path.of("history"));
  }
}
