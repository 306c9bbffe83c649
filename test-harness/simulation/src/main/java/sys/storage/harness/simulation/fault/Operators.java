package sys.storage.harness.simulation.fault;

import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.coverage.RareWatch;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.operator.SimulatedKubernetes;
import sys.storage.harness.simulation.world.operator.SimulatedOperator;

/** The running operator processes. Normally there is exactly one. */
public final class Operators {

  private final SimulatedCluster cluster;
  private final SimulatedKubernetes kubernetes;
  private final RareWatch rare;
  private final Choices choices;
  private final List<SimulatedOperator> alive = new ArrayList<>();
  private long epoch;
  private long passesOfTheDead;

  public Operators(
      SimulatedCluster cluster, SimulatedKubernetes kubernetes, RareWatch rare, Choices choices) {
    this.cluster = cluster;
    this.kubernetes = kubernetes;
    this.rare = rare;
    this.choices = choices;
  }

  /** Starts a new operator, which takes over the lease. Running operators do not notice. */
  public void start() {
    String name = "operator-" + ++epoch;
    var operator = new SimulatedOperator(name, cluster, kubernetes, choices.of(name), epoch);
    alive.add(operator);
    operator.start();
  }

  /** Kills every operator, even in the middle of a call. */
  public void killAll() {
    for (SimulatedOperator operator : alive) {
      if (operator.isInCall()) {
        rare.saw(Rare.OPERATOR_KILLED_IN_A_CALL);
      }
      operator.kill();
      passesOfTheDead += operator.passes();
    }
    alive.clear();
  }

  public SimulatedOperator newest() {
    return alive.getLast();
  }

  /** The fencing number of the newest operator, even if that operator has been killed. */
  public long newestEpoch() {
    return epoch;
  }

  public int count() {
    return alive.size();
  }

  public long passes() {
    return passesOfTheDead + alive.stream().mapToLong(SimulatedOperator::passes).sum();
  }
}
