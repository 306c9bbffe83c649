package sys.storage.harness.lab.demo;

import java.util.List;
import java.util.StringJoiner;
import sys.storage.harness.testbed.figures.Window;

/**
 * A completed step of a run.
 *
 * @param name what was done
 * @param window when the step ran, on the history's clock
 * @param stages the stages that were observed during the step, in order
 */
public record Step(String name, Window window, List<Stage> stages) {

  public Step {
    stages = List.copyOf(stages);
  }

  /** A phase that began within a step, such as a step of the operator's reconfiguration. */
  public record Stage(String name, long atNanos) {}

  /** The stages with their durations, as one line. */
  String stageText() {
    var line = new StringJoiner(", ");
    for (int i = 0; i < stages.size(); i++) {
      // The last stage gets no duration, because that would include the wait for readiness.
      String duration =
          i + 1 < stages.size()
              ? " " + Narrator.seconds(stages.get(i + 1).atNanos() - stages.get(i).atNanos())
              : "";
      line.add(stages.get(i).name() + duration);
    }
    return line.toString();
  }
}
