package sys.storage.harness.simulation.shrink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.Scenario;
import sys.storage.harness.simulation.script.Setting;
import sys.storage.harness.simulation.script.Step;

/**
 * The steps of a scenario in two parts: a body whose steps may be removed, and an ending that is
 * needed for the failure to show.
 *
 * @param ending the last stretch of time or, for a liveness failure, all steps from the end of the
 *     faults onwards
 */
record Steps(Setting setting, List<Step> body, List<Step> ending) {

  static Steps of(Scenario scenario) {
    List<Step> all = scenario.steps();
    int end = all.size();
    for (int i = 0; i < all.size(); i++) {
      if (isCalm(all.get(i))) {
        end = i;
        break;
      }
    }
    if (end == all.size() && !all.isEmpty()) {
      end--;
    }
    return new Steps(scenario.setting(), all.subList(0, end), all.subList(end, all.size()));
  }

  private static boolean isCalm(Step step) {
    return step instanceof FlowStep.Calm
        || (step instanceof FlowStep.At at && at.step() instanceof FlowStep.Calm);
  }

  Scenario with(List<Step> otherBody) {
    return with(setting, otherBody);
  }

  Scenario with(Setting otherSetting, List<Step> otherBody) {
    var steps = new ArrayList<>(otherBody);
    steps.addAll(ending);
    return new Scenario(otherSetting, steps);
  }

  /** Adapts the steps to a cluster of only these members by removing others from partitions. */
  static List<Step> among(List<String> nodes, List<Step> steps) {
    return steps.stream().map(step -> among(nodes, step)).toList();
  }

  private static Step among(List<String> nodes, Step step) {
    return switch (step) {
      case FlowStep.At(Duration time, Step timed) -> new FlowStep.At(time, among(nodes, timed));
      case NetworkStep.Partition(List<List<String>> groups) -> {
        List<List<String>> left =
            groups.stream()
                .map(group -> group.stream().filter(nodes::contains).toList())
                .filter(group -> !group.isEmpty())
                .toList();
        yield left.size() < 2 ? step : new NetworkStep.Partition(left);
      }
      default -> step;
    };
  }

  /** A step that advances time to the given moment, and then by a margin. */
  static FlowStep.At until(Duration time) {
    return new FlowStep.At(time, new FlowStep.Run(CutTheEnd.MARGIN));
  }
}
