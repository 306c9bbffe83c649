package sys.storage.harness.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.Printer;
import sys.storage.harness.simulation.script.Scenario;
import sys.storage.harness.simulation.script.play.Player;

/** A seed is a run: everything that happens follows from it. */
@Tag("long")
final class RepeatabilityTest {

  private static final int SEEDS = 5;

  private final Path directory;

  RepeatabilityTest(@TempDir Path directory) {
    this.directory = directory;
  }

  /** In another process, and when the scenario that it was is read and played. */
  @Test
  void theSameSeedGivesTheSameRun() throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process other = anotherProcess(output);
    try {
      List<String> here = hashesOfRunsAndScenarios();
      other.waitFor();
      assertThat(hashes(output)).isEqualTo(here);
      assertThat(here.stream().map(line -> line.substring(line.indexOf(' '))).distinct())
          .hasSize(SEEDS);
    } finally {
      other.destroyForcibly();
    }
  }

  private static List<String> hashesOfRunsAndScenarios() {
    var here = new ArrayList<String>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      var run = new SeedRun(seed);
      long hash = run.run().hash();
      here.add("%d %016x".formatted(seed, hash));
      Scenario read = Parser.parse(Printer.print(run.scenario()));
      assertThat(Player.play(read, _ -> {}).hash()).as("seed %d", seed).isEqualTo(hash);
    }
    return here;
  }

  @Test
  void aRunDoesNotDependOnThoseBeforeIt() {
    assertThat(new SeedRun(1).run().hash()).isEqualTo(new SeedRun(1).run().hash());
  }

  private Process anotherProcess(Path output) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "--seeds=" + SEEDS,
            "--threads=1",
            "--hashes",
            "--json=" + directory.resolve("simulation.json"))
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  private static List<String> hashes(Path output) throws IOException {
    return Files.readAllLines(output).stream()
        .filter(line -> line.matches("\\d+ [0-9a-f]{16}"))
        .toList();
  }
}
