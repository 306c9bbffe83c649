package sys.storage.harness.simulation.script.play;

import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.client.ClientWatch;
import sys.storage.harness.simulation.world.node.Probe;

/**
 * The observers of a scenario. They do not affect the run.
 *
 * @param members observes the members
 * @param clients observes the clients
 * @param steps observes the steps
 */
public record Audience(Probe members, ClientWatch clients, Stage steps) {

  /** An audience that ignores everything. */
  public static final Audience NOBODY = new Audience(new Probe() {}, ClientWatch.NONE, _ -> {});

  /** Sees the steps of a scenario as they are carried out. */
  @FunctionalInterface
  public interface Stage {

    /**
     * Called when a step begins. For an {@code at} step, called with the inner step once it is due.
     */
    void performed(Step step);
  }
}
