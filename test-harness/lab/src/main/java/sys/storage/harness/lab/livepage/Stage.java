package sys.storage.harness.lab.livepage;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.script.play.ScenarioFailure;
import sys.storage.raft.core.SafetyMode;

/**
 * Simulates both clusters. The same clicks always produce the same run. If the clicks extend those
 * of the previous call, the run continues. Otherwise the run is replayed from the beginning.
 * Thread-safe.
 */
final class Stage implements AutoCloseable {

  /** Enough clicks for a long session, but few enough to replay within seconds. */
  static final int MOST_CLICKS = 500;

  private static final long SECOND = 1_000_000_000;
  private static final long LONGEST_NANOS = 900 * SECOND;

  /** After the last click, the run continues until nothing changes, but at most for this long. */
  private static final long LONGEST_WAIT_NANOS = 15 * SECOND;

  private static final long QUIET_NANOS = 4 * SECOND;
  private static final long SETTLED_NANOS = 3 * SECOND / 2;
  private static final long SLICE_NANOS = SECOND / 10;

  private List<ClusterRun> runs = List.of();
  private List<Click> pressed = List.of();

  /**
   * The simulator stopped because more than a minority of the disks was lost. No protocol can
   * survive that.
   */
  static final class DiskNeeded extends RuntimeException {
    private static final long serialVersionUID = 1;

    DiskNeeded(RuntimeException violation) {
      super(
          "The wiped disk held committed entries that too few other members have. No cluster can"
              + " survive that. Go back to before the disk was wiped.",
          violation);
    }
  }

  /**
   * The runs of both clusters.
   *
   * @param endNanos the virtual time that the simulation has reached
   */
  record Played(long beginNanos, long endNanos, List<Cluster> clusters) {}

  /**
   * The run of one cluster.
   *
   * @param mode the cluster's safety mode
   * @param scenario the run as a scenario file for the simulator
   * @param hash the hash of all events; the simulator prints the same hash for the scenario
   */
  record Cluster(String mode, List<Moment> moments, String scenario, @JsonIgnore long hash) {}

  /**
   * Simulates clicks and their consequences.
   *
   * @param clicks sorted by time
   * @param untilNanos the simulation runs at least until this time
   * @throws IllegalArgumentException if the clicks are too many, out of order or too late
   * @throws DiskNeeded if more disks are lost than a cluster can survive
   */
  synchronized Played play(List<Click> clicks, long untilNanos) {
    check(clicks, untilNanos);
    if (runs.isEmpty() || !continues(clicks)) {
      begin();
    }
    try {
      clicks.stream().skip(pressed.size()).forEach(it -> runs.forEach(run -> run.press(it)));
      pressed = List.copyOf(clicks);
      runs.forEach(run -> run.playUntil(Math.max(untilNanos, run.nowNanos())));
      long latest = runs.getFirst().nowNanos() + LONGEST_WAIT_NANOS;
      while (!isQuiet() && runs.getFirst().nowNanos() < latest) {
        runs.forEach(run -> run.playUntil(run.nowNanos() + SLICE_NANOS));
      }
    } catch (RuntimeException failure) {
      close(); // After any failure, the next call starts from the beginning.
      throw isViolation(failure) && clicks.stream().anyMatch(Stage::losesDisk)
          ? new DiskNeeded(failure)
          : failure;
    }
    return new Played(
        runs.getFirst().beginNanos(),
        runs.getFirst().nowNanos(),
        runs.stream()
            .map(run -> new Cluster(run.mode().text(), run.moments(), run.scenario(), run.hash()))
            .toList());
  }

  private static boolean losesDisk(Click click) {
    return click.button() instanceof Button.Wipe;
  }

  private static boolean isViolation(RuntimeException failure) {
    return failure instanceof Violation
        || (failure instanceof ScenarioFailure step && step.invariant().isPresent());
  }

  private static void check(List<Click> clicks, long untilNanos) {
    if (clicks.size() > MOST_CLICKS) {
      throw new IllegalArgumentException(
          "%d clicks exceed the limit of %d: reload the page"
              .formatted(clicks.size(), MOST_CLICKS));
    }
    long last = 0;
    for (Click click : clicks) {
      if (click.atNanos() < last) {
        throw new IllegalArgumentException("the clicks are not in the order of their times");
      }
      last = click.atNanos();
    }
    if (Math.max(last, untilNanos) > LONGEST_NANOS) {
      throw new IllegalArgumentException(
          "the run is longer than %d s: reload the page".formatted(LONGEST_NANOS / SECOND));
    }
  }

  private boolean continues(List<Click> clicks) {
    return clicks.size() >= pressed.size()
        && clicks.subList(0, pressed.size()).equals(pressed)
        && clicks.stream()
            .skip(pressed.size())
            .allMatch(click -> click.atNanos() >= runs.getFirst().nowNanos());
  }

  /** Starts both clusters at the same time, so that a click finds both in the same state. */
  private void begin() {
    close();
    var begun = new ArrayList<ClusterRun>();
    begun.add(new ClusterRun(SafetyMode.UNSAFE_NO_JOINT));
    begun.add(new ClusterRun(SafetyMode.SAFE));
    runs = List.copyOf(begun);
  }

  private boolean isQuiet() {
    long clicked = pressed.isEmpty() ? 0 : pressed.getLast().atNanos();
    return runs.stream()
        .allMatch(run -> {
          long quiet = run.nowNanos() - Math.max(run.lastChangeNanos(), clicked);
          return quiet >= QUIET_NANOS || (quiet >= SETTLED_NANOS && run.isSettled());
        });
  }

  @Override
  public synchronized void close() {
    runs.forEach(ClusterRun::close);
    runs = List.of();
    pressed = List.of();
  }
}
