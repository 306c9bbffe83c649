package sys.storage.harness.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.play.Player;
import sys.storage.harness.simulation.script.play.ScenarioFailure;
import sys.storage.raft.core.SafetyMode;

/** Checks the models, and plays each unsafe mode's counterexample on the real core. */
@Command(
    name = "models",
    mixinStandardHelpOptions = true,
    description =
        "Checks the specification with TLC, and plays its counterexamples on the real core.")
final class ModelsCommand implements Callable<Integer> {

  @Option(names = "--deep", description = "use larger bounds")
  private boolean deep;

  @Option(names = "--only", description = "check only the models whose name contains this text")
  private String only = "";

  @Option(names = "--seed", description = "seed of the random simulation (default: 1)")
  private long seed = 1;

  @Option(names = "--update", description = "rewrite the files in test-harness/spec/scenarios")
  private boolean update;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Model> models = Models.all(deep).stream().filter(it -> it.name().contains(only)).toList();
    int passed = 0;
    for (Model model : models) {
      passed += check(model) ? 1 : 0;
    }
    System.out.printf("%d of %d models gave the expected result%n", passed, models.size());
    return passed == models.size() && passed > 0 ? 0 : 1;
  }

  private boolean check(Model model) throws IOException, InterruptedException {
    System.out.printf("%s%n  %s%n", model.name(), model.bounds().text());
    long started = System.nanoTime();
    Tlc.Output output = model.check(seed);
    String verdict =
        output
            .violated()
            .map(invariant ->
                "%s is violated after %d steps"
                    .formatted(invariant, output.counterexample().size()))
            .orElse(
                model.randomRuns() == 0
                    ? "no violation in any behaviour"
                    : "no violation in %,d random behaviours".formatted(model.randomRuns()));
    System.out.printf(
        "  %s; %,d states, %.0f s%n",
        verdict, output.states(), (System.nanoTime() - started) / 1e9);
    if (!output.violated().equals(model.violates())) {
      System.out.printf(
          "  FAILED: expected %s; see %s%n",
          model.violates().map(it -> "a violation of " + it).orElse("no violation"), output.log());
      return false;
    }
    if (model.randomRuns() > 0) {
      long complete =
          output.text().lines().filter(line -> line.contains("both changes are complete")).count();
      System.out.printf(
          "  %s%,d behaviours completed both changes%n", complete == 0 ? "FAILED: " : "", complete);
      return complete > 0;
    }
    return model.mode() == SafetyMode.SAFE
        || (play(model, output, model.mode()) && play(model, output, SafetyMode.SAFE));
  }

  private boolean play(Model model, Tlc.Output output, SafetyMode mode) throws IOException {
    boolean control = mode == SafetyMode.SAFE;
    String name = model.name() + (control ? "-control" : "") + ".scenario";
    Path file =
        update ? Tlc.SOURCES.resolve("scenarios").resolve(name) : output.log().resolveSibling(name);
    String scenario = Counterexample.scenario(model, output.counterexample(), mode);
    Files.writeString(file, scenario);
    try {
      Player.play(Parser.read(scenario), _ -> {});
      System.out.println(
          control
              ? "  the real core survives the same schedule in safe mode"
              : "  the real core violates the same invariant");
      return true;
    } catch (ScenarioFailure failure) {
      System.out.printf("  FAILED: %s: %s%n", file, failure.getMessage());
      return false;
    }
  }
}
