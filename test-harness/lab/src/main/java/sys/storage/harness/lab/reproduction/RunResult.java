package sys.storage.harness.lab.reproduction;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.verdict.Verdict;

/**
 * The result of a completed run.
 *
 * @param failure a precondition that did not hold; if present, the run proves nothing
 * @param verdict the checker's verdict; empty if the history could not be checked
 */
record RunResult(
    boolean unsafe,
    Optional<String> failure,
    Optional<Evidence> evidence,
    Optional<Verdict<Input, Output>> verdict,
    List<Moment> moments,
    List<String> members,
    Path history,
    Duration took) {

  RunResult {
    moments = List.copyOf(moments);
    members = List.copyOf(members);
  }

  /** The overall outcome of a run. */
  enum Kind {
    VIOLATED("violated"),
    CLEAN("clean"),
    NOT_REPRODUCED("not reproduced");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /**
   * Classifies the run. An unsafe run counts as violated only if there is both a conflict and a
   * violation found by the checker.
   */
  Kind kind() {
    if (failure.isPresent() || verdict.isEmpty()) {
      return Kind.NOT_REPRODUCED;
    }
    return switch (verdict.get()) {
      case Verdict.Violation<Input, Output> _ ->
          evidence.isPresent() || !unsafe ? Kind.VIOLATED : Kind.NOT_REPRODUCED;
      case Verdict.Linearizable<Input, Output> _ ->
          evidence.isEmpty() && !unsafe ? Kind.CLEAN : Kind.NOT_REPRODUCED;
      case Verdict.Unknown<Input, Output> _ -> Kind.NOT_REPRODUCED;
    };
  }

  /** Returns whether the outcome is as expected: violated if unsafe, and clean for the control. */
  boolean asClaimed() {
    return kind() == (unsafe ? Kind.VIOLATED : Kind.CLEAN);
  }
}
