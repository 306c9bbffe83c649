package sys.storage.harness.lab.demo;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.patience.ProcessorUse;
import sys.storage.harness.testbed.check.Verdict;
import sys.storage.harness.testbed.figures.Figure;
import sys.storage.harness.testbed.figures.Pauses;
import sys.storage.harness.testbed.figures.Throughput;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.Operation;

/**
 * The result of the demo.
 *
 * @param failure describes the step that did not complete; empty if all steps completed
 * @param history the file that holds the operations
 */
public record DemoResult(
    List<Step> steps,
    List<Operation> operations,
    Measurements measured,
    List<Verdict> verdicts,
    Optional<String> failure,
    Path history) {

  private static final double NANOS_PER_SECOND = 1e9;

  // The targets assume electionTimeoutMs 300 and two cores shared with other processes. They are
  // loose enough for a temporarily slow machine, but tight enough to reveal a bug in the product.
  private static final double READY_SECONDS = 15;
  private static final double SCALE_OUT_SECONDS = 30;
  private static final double SCALE_IN_SECONDS = 15;
  private static final double SCALING_PAUSE_SECONDS = 2;
  private static final double LEADER_KILL_PAUSE_SECONDS = 3;
  private static final double DEMO_SECONDS = 180;
  private static final double WRITES_PER_SECOND = 1_500;

  public DemoResult {
    steps = List.copyOf(steps);
    operations = List.copyOf(operations);
    verdicts = List.copyOf(verdicts);
  }

  /** Returns whether all steps completed and all checks passed. */
  public boolean passed() {
    return failure.isEmpty() && !verdicts.isEmpty() && verdicts.stream().allMatch(Verdict::passed);
  }

  /** Returns whether other processes used so much CPU time that a missed target means nothing. */
  boolean machineWasBusy() {
    return measured.processor().filter(ProcessorUse.Seen::wasBusy).isPresent();
  }

  /** Returns the measurements with their targets. Omits those of steps that did not complete. */
  public List<Figure> figures() {
    var pauses = Pauses.of(operations);
    var figures = new ArrayList<Figure>();
    measured
        .ready()
        .ifPresent(window ->
            figures.add(
                Figure.atMostSeconds("apply to Ready 3/3", seconds(window), READY_SECONDS)));
    for (Window window : measured.scaleOuts()) {
      figures.add(Figure.atMostSeconds("3 → 5 under load", seconds(window), SCALE_OUT_SECONDS));
    }
    for (Window window : measured.scaleIns()) {
      figures.add(Figure.atMostSeconds("5 → 3 under load", seconds(window), SCALE_IN_SECONDS));
    }
    var scaling = new ArrayList<>(measured.scaleOuts());
    scaling.addAll(measured.scaleIns());
    scaling.stream()
        .mapToLong(pauses::longestNanos)
        .max()
        .ifPresent(nanos ->
            figures.add(
                Figure.atMostSeconds(
                    "longest write pause while scaling",
                    nanos / NANOS_PER_SECOND,
                    SCALING_PAUSE_SECONDS)));
    measured
        .leaderKill()
        .ifPresent(window ->
            figures.add(
                Figure.atMostSeconds(
                    "longest write pause after killing the leader",
                    pauses.longestNanos(window) / NANOS_PER_SECOND,
                    LEADER_KILL_PAUSE_SECONDS)));
    measured
        .undisturbed()
        .ifPresent(window ->
            figures.add(
                new Figure(
                    "acknowledged writes, %d clients, undisturbed".formatted(measured.clients()),
                    Throughput.acknowledgedPerSecond(operations, window),
                    Figure.Bound.AT_LEAST,
                    WRITES_PER_SECOND,
                    "writes/s")));
    measured
        .memoryLimitBytes()
        .ifPresent(limit ->
            measured.residentBytes().values().stream()
                .mapToLong(Long::longValue)
                .max()
                .ifPresent(bytes ->
                    figures.add(
                        new Figure(
                            "memory of the largest member",
                            bytes / 1e6,
                            Figure.Bound.AT_MOST,
                            limit / 1e6,
                            "MB"))));
    figures.add(
        Figure.atMostSeconds("whole demo", measured.totalNanos() / NANOS_PER_SECOND, DEMO_SECONDS));
    return figures;
  }

  private static double seconds(Window window) {
    return window.nanos() / NANOS_PER_SECOND;
  }
}
