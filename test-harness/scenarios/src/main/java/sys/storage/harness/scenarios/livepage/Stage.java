package sys.storage.harness.scenarios.livepage;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.script.play.ScenarioFailure;
import sys.storage.raft.core.SafetyMode;

/**
 * Plays both clusters. The same clicks always give the same run: where clicks follow those of the
 * last run, it goes on; else it is played again from the beginning. Any thread may call.
 */
final class Stage implements AutoCloseable {

  /** Enough for a long afternoon, and played again within seconds. */
  static final int MOST_CLICKS = 500;

  private static final long SECOND = 1_000_000_000;
  private static final long LONGEST_NANOS = 900 * SECOND;

  /** After the last click time goes on until there is nothing to be seen any more, or so long. */
  private static final long LONGEST_WAIT_NANOS = 15 * SECOND;

  private static final long QUIET_NANOS = 4 * SECOND;
  private static final long SETTLED_NANOS = 3 * SECOND / 2;
  private static final long SLICE_NANOS = SECOND / 10;

  private List<ClusterRun> runs = List.of();
  private List<Click> pressed = List.of();

  /** No protocol survives the loss of more disks than a minority: the simulator stops there. */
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
   * What is to be seen of both.
   *
   * @param endNanos time was played up to here
   */
  record Played(long beginNanos, long endNanos, List<Cluster> clusters) {}

  /**
   * One of the two.
   *
   * @param mode its safety mode
   * @param scenario the run as a file for the simulator
   * @param hash of everything that has happened: the simulator prints the same one
   */
  record Cluster(String mode, List<Moment> moments, String scenario, @JsonIgnore long hash) {}

  /**
   * Plays clicks, and what follows from them.
   *
   * @param clicks in the order of their times
   * @param untilNanos time goes on at least until then
   * @throws IllegalArgumentException when they are too many, out of order or too late
   * @throws DiskNeeded when more disks are lost than a cluster survives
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
      close(); // Whatever it was, the next clicks begin anew.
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

  /** Both begin at the same time, so that the same clicks meet them in the same state. */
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
        .allMatch(
            run -> {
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
