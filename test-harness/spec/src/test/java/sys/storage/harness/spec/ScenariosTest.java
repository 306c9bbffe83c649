package sys.storage.harness.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.play.Player;

/** Plays the checked-in counterexamples, without TLC. */
class ScenariosTest {

  @ParameterizedTest
  @MethodSource("sys.storage.harness.spec.Models#unsafe")
  void theUnsafeModeViolatesItsInvariantAndTheSafeModeDoesNot(Model model) throws IOException {
    assertThat(play(model.name())).contains("expect violated " + model.violates().orElseThrow());
    assertThat(play(model.name() + "-control")).doesNotContain("violated");
  }

  private static String play(String name) throws IOException {
    var steps = new StringBuilder();
    Player.play(
        Parser.read(Files.readString(Tlc.SOURCES.resolve("scenarios/" + name + ".scenario"))),
        steps::append);
    return steps.toString();
  }
}
