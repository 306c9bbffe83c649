package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.harness.simulation.script.AdminStep;
import sys.storage.harness.simulation.script.Fact;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.MemberName;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.OperatorStep;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Lets members miss a change of the configuration. Random faults hardly ever begin and end at the
 * right moments for that.
 */
public final class MissedChanges {

  private static final double SHARE = 0.3;
  private static final Duration BOUND = Duration.ofMinutes(2);
  private static final Duration SEVERAL_PASSES = Duration.ofSeconds(5);

  private final SimulatedCluster cluster;
  private final Function<MemberId, Optional<MemberName>> names;
  private final Consumer<Step> perform;

  /**
   * @param names gives a member's name in a scenario; empty for a member that never ran
   * @param perform takes a step, and returns when the step has ended
   */
  public MissedChanges(
      SimulatedCluster cluster,
      Function<MemberId, Optional<MemberName>> names,
      Consumer<Step> perform) {
    this.cluster = cluster;
    this.names = names;
    this.perform = perform;
  }

  /** Plays one such fault in some runs. The cluster must have recovered from all earlier faults. */
  public void play(Draws draws) {
    if (draws.chance(SHARE)) {
      cluster
          .leader()
          .filter(leader -> leader.status().configuration().voters().size() >= 3)
          .ifPresent(draws.chance(0.5) ? this::changeUnheard : this::scaleWithoutFirstMember);
    }
  }

  /**
   * Makes the leader append a configuration that no other member receives. Its successor overwrites
   * that entry, so the former leader must return to the earlier configuration (section 4.1).
   */
  private void changeUnheard(SimulatedMember leader) {
    String name = leader.id().name();
    allBut(name).forEach(other -> perform.accept(new NetworkStep.Cut(name, other)));
    var alone = new AdminStep.Call.EnterJoint(List.of(names.apply(leader.id()).orElseThrow()));
    perform.accept(
        new AdminStep(alone, name, OptionalLong.empty(), OptionalLong.empty(), AdminStep.ADMIN));
    awaitOtherLeaderThan(name);
    recover();
  }

  /**
   * Scales out and back while only the operator can reach the first member. That member reports a
   * configuration without the new one, whose pod the operator must keep all the same.
   */
  private void scaleWithoutFirstMember(SimulatedMember leader) {
    var voters = leader.status().configuration().voters();
    String first = voters.first().name();
    perform.accept(new NetworkStep.Partition(List.of(List.of(first), allBut(first))));
    awaitOtherLeaderThan(first);
    for (int replicas : List.of(voters.size() + 1, voters.size())) {
      perform.accept(new OperatorStep.Scale(replicas));
      perform.accept(new FlowStep.Run(SEVERAL_PASSES));
    }
    recover();
  }

  private List<String> allBut(String name) {
    return cluster.machines().stream().map(Machine::name).filter(it -> !it.equals(name)).toList();
  }

  private void awaitOtherLeaderThan(String name) {
    await(new Fact.Not(new Fact.Leads(name, OptionalLong.empty())));
    await(new Fact.SomebodyLeads());
  }

  private void recover() {
    perform.accept(new FlowStep.Calm());
    await(new Fact.Settled());
    await(new Fact.Converged());
  }

  private void await(Fact fact) {
    perform.accept(new FlowStep.Until(fact, BOUND));
  }
}
