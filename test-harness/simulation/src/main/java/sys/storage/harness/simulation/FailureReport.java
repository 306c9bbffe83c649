package sys.storage.harness.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import sys.storage.harness.simulation.display.picture.SpaceTime;
import sys.storage.harness.simulation.script.Printer;
import sys.storage.harness.simulation.script.Scenario;
import sys.storage.harness.simulation.shrink.Budget;
import sys.storage.harness.simulation.shrink.Failure;
import sys.storage.harness.simulation.shrink.Replay;
import sys.storage.harness.simulation.shrink.Shrinker;
import sys.storage.harness.simulation.shrink.Shrunk;

/**
 * A human-readable report on a failing run that has been shrunk.
 *
 * @param seed the seed of the original run; the shrunk scenario may use another
 */
public record FailureReport(long seed, Shrunk shrunk) {

  /**
   * Shrinks a failing run.
   *
   * @param progress receives a line each time the scenario gets smaller
   * @throws IllegalStateException if replaying the run's scenario does not fail, which means that
   *     the run depended on randomness from outside the simulator
   */
  public static FailureReport of(
      SimulationFailure failing, Budget budget, Consumer<String> progress) {
    var replay = new Replay();
    Scenario scenario = failing.scenario();
    Failure failure =
        replay
            .play(scenario)
            .orElseThrow(() ->
                new IllegalStateException(
                    ("seed %d fails, but replaying its scenario does not: the run is not"
                            + " repeatable")
                        .formatted(failing.seed()),
                    failing));
    return new FailureReport(
        failing.seed(), new Shrinker(replay, budget, progress).shrink(scenario, failure));
  }

  /** A one-line description of the failure. */
  public String title() {
    return "seed %d: %s".formatted(seed, shrunk.failure().kind());
  }

  /** The text of the scenario, preceded by a comment that describes the failure. */
  public String text() {
    return "# %s%n# %s%n%s"
        .formatted(
            "seed %d failed".formatted(seed),
            shrunk.failure().text().lines().findFirst().orElse(""),
            Printer.print(shrunk.scenario()));
  }

  /** The scenario as a picture. */
  public String svg() {
    return SpaceTime.draw(Replay.tell(shrunk.scenario(), title()));
  }

  /**
   * Writes {@code seed-N.scenario} and {@code seed-N.svg}.
   *
   * @return the scenario's file
   */
  public Path write(Path directory) throws IOException {
    Files.createDirectories(directory);
    Path scenario = directory.resolve("seed-" + seed + ".scenario");
    Files.writeString(scenario, text());
    Files.writeString(directory.resolve("seed-" + seed + ".svg"), svg());
    return scenario;
  }
}
