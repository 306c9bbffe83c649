package sys.storage.harness.spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import sys.storage.harness.linearizability.format.HistoryText;

/** Lets TLC decide whether traces are behaviours of the specification in safe mode. */
public final class TraceChecker {

  private final String name;
  private final Map<Action, Long> counts = new EnumMap<>(Action.class);

  /**
   * @param name names the directory for TLC's files
   */
  public TraceChecker(String name) {
    this.name = name;
  }

  /** Returns the first step of a file that does not fit, or empty if the trace is accepted. */
  public Optional<String> refusal(Path file) throws IOException, InterruptedException {
    return refusal(List.of(new Trace(file.toString(), HistoryText.read(file).lines().toList())));
  }

  Optional<String> refusal(List<Trace> traces) throws IOException, InterruptedException {
    var tlc = new Tlc(name);
    var tuples =
        new StringJoiner(
            ",\n", "---- MODULE Steps ----\nEXTENDS Integers\nSteps == <<\n", "\n>>\n====\n");
    for (Trace trace : traces) {
      trace.rows().forEach(row -> tuples.add(row.tuple()));
      tuples.add("<<\"End\">>");
    }
    tlc.write("Steps.tla", tuples.toString());
    tlc.write(
        "Trace.cfg",
        """
        INIT TraceInit
        NEXT TraceNext
        VIEW Position
        CONSTANTS
        Mode = "safe"
        Member = %s
        FirstVoters = {1}
        FirstLearners = {}
        Lag = 500
        """
            .formatted(
                Bounds.range(1, traces.stream().mapToInt(Trace::memberCount).max().orElseThrow())));
    // Each step that fits adds one state to the initial state.
    long fitting = tlc.run("Trace", true, List.of()).states() - 1;
    for (Trace trace : traces) {
      if (fitting < trace.rows().size()) {
        return Optional.of(trace.name() + ": " + trace.rows().get((int) fitting).step().text());
      }
      if (fitting == trace.rows().size()) {
        return Optional.of(trace.name() + ": its last state violates an invariant");
      }
      fitting -= trace.rows().size() + 1;
      trace.rows().forEach(row -> counts.merge(row.step().action(), 1L, Long::sum));
    }
    return Optional.empty();
  }

  /** How often each action has occurred in the accepted traces. */
  public Map<String, Long> counts() {
    var byName = new LinkedHashMap<String, Long>();
    Action.ofSafeMode().forEach(action -> byName.put(action.text, counts.getOrDefault(action, 0L)));
    return byName;
  }
}
