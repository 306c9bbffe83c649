package sys.storage.harness.spec;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.SafetyMode;

/**
 * One question to the model checker, with the answer that it must give.
 *
 * @param replacement replaces a definition of the specification; empty if all rules apply
 * @param violates the invariant that must fail; empty if all invariants must hold
 * @param randomRuns the number of random behaviours to check; 0 checks all behaviours
 */
record Model(
    String name,
    SafetyMode mode,
    Bounds bounds,
    String replacement,
    Optional<String> violates,
    int randomRuns) {

  private static final String INVARIANTS =
      "ElectionSafety LeaderCompleteness LogMatching StateMachineSafety JointConsensus"
          + " ReadinessGating MonotonicConfigurationIndex OneReconfigurationInFlight";

  static Model exhaustive(String name, Bounds bounds) {
    return random(name, bounds, 0);
  }

  static Model random(String name, Bounds bounds, int runs) {
    return new Model(name, SafetyMode.SAFE, bounds, "", Optional.empty(), runs);
  }

  static Model unsafe(SafetyMode mode, Bounds bounds) {
    return new Model(mode.text(), mode, bounds, "", Optional.empty(), 0);
  }

  static Model without(String rule, String replacedBy, Bounds bounds) {
    return new Model(
        "without " + rule,
        SafetyMode.SAFE,
        bounds,
        rule + " <- " + replacedBy,
        Optional.empty(),
        0);
  }

  Model violating(String invariant) {
    return new Model(name, mode, bounds, replacement, Optional.of(invariant), randomRuns);
  }

  Tlc.Output check(long seed) throws IOException, InterruptedException {
    var tlc = new Tlc(name);
    tlc.write(
        "Model.cfg",
        """
        INIT ModelInit
        NEXT %s
        VIEW View
        INVARIANTS %s
        CONSTANTS
        Mode = "%s"
        %s%s
        """
            .formatted(
                next(), violates.orElse(INVARIANTS), mode.text(), bounds.constants(), replacement));
    return tlc.run("Model", violates.isPresent(), options(seed));
  }

  private String next() {
    if (violates.isPresent()) {
      return "OrderlyNext";
    }
    return randomRuns > 0 ? "RandomNext" : "ModelNext";
  }

  private List<String> options(long seed) {
    if (randomRuns > 0) {
      return List.of(
          "-simulate", "num=" + randomRuns, "-depth", "200", "-seed", Long.toString(seed));
    }
    // With one worker, TLC finds a shortest counterexample, and always the same one.
    return List.of("-workers", violates.isPresent() ? "1" : "auto");
  }
}
