package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sys.storage.harness.simulation.script.Fact;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.MachineStep.DiskState;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Checks progress while a fault lasts. Disks become slow or hang in an otherwise healthy cluster. A
 * healthy majority must take over and serve the clients ({@code Liveness}). No other election may
 * happen ({@code NoDisruption}).
 */
public final class SickDisks {

  private static final int HAND_OVER_TIMEOUTS = 3;
  private static final int CALM_TIMEOUTS = 15;

  /** The most writes that clients must endure from a slow leader. */
  private static final int SLOW_WRITES = 200;

  private static final int WRITES = 10;

  /** Generous, because some clients seldom write, and wait long for a sick member. */
  private static final Duration CLIENTS_BOUND = Duration.ofMinutes(5);

  private enum Sickness {
    HUNG_MINORITY,
    SLOW_MINORITY,
    ALL_SLOW,
    SHORT_STALL
  }

  private final SimulatedCluster cluster;
  private final Draws draws;
  private final Consumer<Step> perform;

  /**
   * @param perform takes a step, and returns when the step has ended
   */
  public SickDisks(SimulatedCluster cluster, Draws draws, Consumer<Step> perform) {
    this.cluster = cluster;
    this.draws = draws;
    this.perform = perform;
  }

  /** Plays one sickness in some runs. The cluster must have recovered from all earlier faults. */
  public void play(RunOptions options) {
    // The bounds assume one known election timeout, and members that have enough CPU time.
    if (options.faults().contains(Fault.NEW_ELECTION_TIMEOUT)
        || options.node().slowestTurnNanos() >= Scene.MILLI
        || draws.chance(0.4)) {
      return;
    }
    perform.accept(new FlowStep.Run(timeouts(10))); // until the leader forgets earlier slow writes
    cluster
        .leader()
        .filter(leader -> leader.status().configuration().voters().size() >= 3)
        .ifPresent(this::sicken);
  }

  private void sicken(SimulatedMember leader) {
    perform.accept(new FlowStep.Calm()); // restarts the count of served writes
    switch (draws.pick(List.of(Sickness.values()))) {
      case HUNG_MINORITY -> hangMinority(leader);
      case SLOW_MINORITY -> slowDownMinority(leader);
      case ALL_SLOW -> slowDownAll();
      case SHORT_STALL -> stallOnce(leader);
    }
    perform.accept(new FlowStep.Calm());
    perform.accept(new FlowStep.Until(new Fact.Settled(), CLIENTS_BOUND));
  }

  private void hangMinority(SimulatedMember leader) {
    List<String> sick = minorityWith(leader);
    sick.forEach(name -> perform.accept(new MachineStep.DiskIs(name, DiskState.HELD)));
    awaitPendingEntry(leader);
    perform.accept(new FlowStep.Until(follows(leader.id().name()), timeouts(HAND_OVER_TIMEOUTS)));
    perform.accept(new FlowStep.Until(new Fact.SomebodyLeads(), timeouts(1)));
    perform.accept(new FlowStep.Until(new Fact.Served(WRITES), CLIENTS_BOUND));
    expectHealthyLeader(sick);
  }

  private void slowDownMinority(SimulatedMember leader) {
    List<String> sick = minorityWith(leader);
    sick.forEach(name -> perform.accept(new MachineStep.DiskTakes(name, timeouts(0.7))));
    perform.accept(new FlowStep.Until(new Fact.Served(SLOW_WRITES), CLIENTS_BOUND));
    expectHealthyLeader(sick);
  }

  private void slowDownAll() {
    for (Machine machine : cluster.machines()) {
      perform.accept(new MachineStep.DiskTakes(machine.name(), timeouts(0.45)));
    }
    perform.accept(new FlowStep.StayCalm(timeouts(2 * CALM_TIMEOUTS)));
  }

  private void stallOnce(SimulatedMember leader) {
    perform.accept(new MachineStep.DiskIs(leader.id().name(), DiskState.HELD));
    perform.accept(new FlowStep.StayCalm(timeouts(0.6)));
    perform.accept(new MachineStep.DiskIs(leader.id().name(), DiskState.WELL));
    perform.accept(new FlowStep.StayCalm(timeouts(HAND_OVER_TIMEOUTS)));
  }

  private void awaitPendingEntry(SimulatedMember leader) {
    perform.accept(new FlowStep.Run(timeouts(0.1))); // the core learns of the last finished write
    long next = leader.status().durableIndex() + 1;
    var appended =
        new Fact.MeasureIs(Fact.Measure.LAST, leader.id().name(), Fact.Comparison.AT_LEAST, next);
    perform.accept(new FlowStep.Until(appended, CLIENTS_BOUND));
  }

  private void expectHealthyLeader(List<String> sick) {
    sick.forEach(name -> perform.accept(new FlowStep.Until(follows(name), timeouts(1))));
    perform.accept(new FlowStep.StayCalm(timeouts(CALM_TIMEOUTS)));
  }

  /** The largest minority of the voters, beginning with the leader. */
  private static List<String> minorityWith(SimulatedMember leader) {
    Set<MemberId> voters = leader.status().configuration().voters();
    return Stream.concat(Stream.of(leader.id()), voters.stream())
        .distinct()
        .limit((voters.size() - 1) / 2)
        .map(MemberId::name)
        .toList();
  }

  private static Fact follows(String name) {
    return new Fact.Not(new Fact.Leads(name, OptionalLong.empty()));
  }

  private Duration timeouts(double count) {
    long timeoutMillis = cluster.options().core().electionTimeoutNanos() / Scene.MILLI;
    return Duration.ofMillis(Math.round(count * timeoutMillis));
  }
}
