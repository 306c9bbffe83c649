package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.function.Consumer;
import sys.storage.harness.simulation.script.ClientStep;
import sys.storage.harness.simulation.script.Fact;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.network.Network;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Checks that a member whose link carries more than the writes catches up ({@code Liveness}). A
 * follower needs a snapshot over a slow link, while a client writes and the leader saves newer
 * snapshots.
 */
public final class SlowLinks {

  private static final double SHARE = 0.25;

  /** Each session enlarges the snapshot, so that newer ones are saved during its transfer. */
  private static final int SESSIONS = 32;

  /** More than the longest tail of the log, so that the follower needs a snapshot. */
  private static final int MISSED_WRITES = 120;

  /** An upper bound for one write on the link, with the messages that follow it. */
  private static final int WRITE_BYTES = 100 + 2 * Network.HEADER_BYTES;

  /** An upper bound for the heartbeats and empty appends of one election timeout. */
  private static final int IDLE_BYTES = 8 * Network.HEADER_BYTES;

  private static final int WRITES_PER_TIMEOUT = 2;
  private static final int MOST_TIMEOUTS = 150;
  private static final Duration BOUND = Duration.ofMinutes(2);

  private final SimulatedCluster cluster;
  private final Draws draws;
  private final Consumer<Step> perform;
  private long writes;

  /**
   * @param perform takes a step, and returns when the step has ended
   */
  public SlowLinks(SimulatedCluster cluster, Draws draws, Consumer<Step> perform) {
    this.cluster = cluster;
    this.draws = draws;
    this.perform = perform;
  }

  /** Slows one link down in some runs. The cluster must be healthy and idle. */
  public void play(RunOptions options) {
    // The bound assumes one known election timeout, and members that have enough CPU time.
    if (!options.faults().contains(Fault.NEW_ELECTION_TIMEOUT)
        && options.node().slowestTurnNanos() < Scene.MILLI
        && draws.chance(SHARE)) {
      cluster
          .leader()
          .filter(leader -> leader.status().configuration().voters().size() >= 3)
          .ifPresent(this::catchUpSlowly);
    }
  }

  private void catchUpSlowly(SimulatedMember leader) {
    String from = leader.id().name();
    String to =
        draws.pick(
            leader.status().configuration().voters().stream()
                .map(MemberId::name)
                .filter(name -> !name.equals(from))
                .toList());
    long timeoutMillis = cluster.options().core().electionTimeoutNanos() / Scene.MILLI;
    perform.accept(new NetworkStep.Cut(from, to));
    for (int i = 0; i < MISSED_WRITES; i++) {
      write("filler" + (i % SESSIONS), from, 4);
    }
    perform.accept(new MachineStep.Snapshot(from));
    perform.accept(new FlowStep.Run(Duration.ofMillis(timeoutMillis)));
    long needed = (WRITES_PER_TIMEOUT * WRITE_BYTES + IDLE_BYTES) * 1_000L / timeoutMillis;
    perform.accept(new NetworkStep.HealOne(from, to));
    perform.accept(new NetworkStep.Bandwidth(from, to, (int) (needed * draws.fraction(1.1, 2))));

    // The follower has caught up once it lacks only the writes of the last two timeouts.
    long goal = leader.status().lastIndex();
    for (int i = 0; i < MOST_TIMEOUTS && durableIndex(to) < goal; i++) {
      goal = leader.status().lastIndex() - WRITES_PER_TIMEOUT;
      for (int j = 0; j < WRITES_PER_TIMEOUT; j++) {
        write("steady", from, timeoutMillis / WRITES_PER_TIMEOUT);
      }
      perform.accept(new MachineStep.Snapshot(from));
    }
    var caughtUp = new Fact.MeasureIs(Fact.Measure.DURABLE, to, Fact.Comparison.AT_LEAST, goal);
    perform.accept(new FlowStep.Until(caughtUp, Duration.ofMillis(1)));
    perform.accept(new NetworkStep.Heal());
    perform.accept(new FlowStep.Until(new Fact.Converged(), BOUND));
  }

  private void write(String client, String leader, long pauseMillis) {
    perform.accept(new ClientStep.Write(client, 0, ++writes, leader));
    perform.accept(new FlowStep.Run(Duration.ofMillis(pauseMillis)));
  }

  private long durableIndex(String name) {
    return cluster.machine(name).member().map(it -> it.status().durableIndex()).orElse(0L);
  }
}
