package sys.storage.harness.simulation.fault;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.harness.simulation.script.MemberName;
import sys.storage.harness.simulation.script.OperatorStep;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.harness.simulation.world.node.SimulatedProcess;
import sys.storage.harness.simulation.world.operator.SimulatedKubernetes;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The context in which faults are chosen: the machines, the leader, the source of randomness and
 * the faults scheduled for later.
 *
 * @param names gives a member's name in a scenario; empty for a member that never ran
 */
record Scene(
    SimulatedCluster cluster,
    SimulatedKubernetes kubernetes,
    Operators operators,
    RunOptions options,
    StepTrap trap,
    Function<MemberId, Optional<MemberName>> names,
    Agenda agenda,
    Draws draws) {

  static final long MILLI = 1_000_000;

  long electionTimeoutNanos() {
    return options.node().core().electionTimeoutNanos();
  }

  List<String> machines() {
    return cluster.machines().stream().map(Machine::name).toList();
  }

  String any() {
    return draws.pick(machines());
  }

  List<String> allBut(String node) {
    return machines().stream().filter(name -> !name.equals(node)).toList();
  }

  Optional<SimulatedMember> leader() {
    return cluster.leader();
  }

  Optional<String> leaderName() {
    return leader().map(member -> member.id().name());
  }

  /** Whether this incarnation of the member is running, as opposed to one with another disk. */
  boolean runs(MemberId member) {
    return cluster
        .machine(member.name())
        .process()
        .map(SimulatedProcess::id)
        .filter(member::equals)
        .isPresent();
  }

  Step scale() {
    return new OperatorStep.Scale((int) draws.between(1, options.maxReplicas()));
  }

  /** Schedules steps to be taken after a delay. */
  void after(long nanos, Supplier<List<Step>> steps) {
    long now = Math.max(cluster.timeline().nowNanos(), agenda.reachedNanos());
    agenda.add(now + nanos, steps);
  }

  /** Schedules steps to be taken {@code delayNanos} after the next occurrence of the moment. */
  void at(StepTrap.Moment moment, long delayNanos, Function<MemberId, List<Step>> steps) {
    trap.set(moment, member -> after(delayNanos, () -> steps.apply(member)));
  }
}
