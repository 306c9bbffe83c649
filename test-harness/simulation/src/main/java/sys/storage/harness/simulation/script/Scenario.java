package sys.storage.harness.simulation.script;

import java.util.List;

/**
 * An initial cluster and a sequence of steps.
 *
 * @param steps the steps, in order; time advances only in steps that explicitly advance it
 */
public record Scenario(Setting setting, List<Step> steps) {

  public Scenario {
    steps = List.copyOf(steps);
  }
}
