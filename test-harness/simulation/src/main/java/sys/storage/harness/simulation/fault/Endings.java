package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.harness.simulation.script.AdminStep;
import sys.storage.harness.simulation.script.ClientStep;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.MemberName;
import sys.storage.harness.simulation.script.MessageKind;
import sys.storage.harness.simulation.script.MessageStep;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.script.Traffic;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Disturbances just before the clients of a run stop. Some defects cause harm only in a cluster
 * that then becomes idle, because the next lease renewal or the next snapshot would repair them.
 */
public final class Endings {

  private static final double LEADER_RETURNS_SHARE = 0.5;
  private static final double OUTDATED_SNAPSHOT_SHARE = 0.2;

  private static final double UNHEARD_SUCCESSOR_SHARE = 0.3;
  private static final int STALE_READS = 10;
  private static final int STALLS = 15;
  private static final double HAND_OVERS_SHARE = 0.25;
  private static final int HAND_OVERS = 12;

  /** Longer than an election and the longest lease together. */
  private static final Duration FREEZE = Duration.ofSeconds(3);

  private final SimulatedCluster cluster;
  private final Function<MemberId, Optional<MemberName>> names;
  private final Draws draws;
  private final Consumer<Step> perform;

  /**
   * @param names gives a member's name in a scenario; empty for a member that never ran
   * @param perform takes a step, and returns when the step has ended
   */
  public Endings(
      SimulatedCluster cluster,
      Function<MemberId, Optional<MemberName>> names,
      Draws draws,
      Consumer<Step> perform) {
    this.cluster = cluster;
    this.names = names;
    this.draws = draws;
    this.perform = perform;
  }

  /** Plays one ending or none. The cluster must have recovered from all earlier faults. */
  public void play(boolean withLeases) {
    if (withLeases && draws.chance(HAND_OVERS_SHARE)) {
      handOverRepeatedly();
    } else if (withLeases && draws.chance(LEADER_RETURNS_SHARE)) {
      cluster.leader().ifPresent(this::leaveAndReturn);
    } else if (withLeases) {
      cluster.leader().ifPresent(this::slowDownAndFreeze);
    } else if (draws.chance(OUTDATED_SNAPSHOT_SHARE)) {
      cluster.leader().ifPresent(this::sendOutdatedSnapshot);
    } else if (draws.chance(UNHEARD_SUCCESSOR_SHARE)) {
      cluster.leader().ifPresent(this::transferUnheard);
    }
  }

  /** Changes the leader more often than a lease lasts. The clients die after a few changes. */
  private void handOverRepeatedly() {
    for (int i = 0; i < 2 * HAND_OVERS; i++) {
      if (i == HAND_OVERS) {
        perform.accept(new ClientStep.StopClients());
      }
      cluster.leader().ifPresent(leader -> transfer(leader, Optional.empty()));
      runMillis(600, 950);
    }
  }

  /**
   * Moves leadership to another member and back. The first leader knows nothing of the leases that
   * clients renewed in between.
   */
  private void leaveAndReturn(SimulatedMember first) {
    transferUnheard(first);
    runMillis(500, 2_500);
    cluster.leader().ifPresent(second -> transfer(second, names.apply(first.id())));
    runTimeouts(2);
  }

  /**
   * Delays the leader's read rounds while leases become due, and then pauses the leader. Renewals
   * first wait at the leader, and then at the followers that have forwarded them.
   */
  private void slowDownAndFreeze(SimulatedMember leader) {
    if (leader.status().configuration().voters().size() < 3) {
      return; // The others could not elect a leader.
    }
    String name = leader.id().name();
    var toLeader = new Traffic(MessageKind.ANY, Traffic.ANYONE, name);
    var stall = Duration.ofNanos(cluster.options().core().electionTimeoutNanos() / 2);
    for (int i = 0; i < STALLS; i++) {
      perform.accept(new MessageStep.Hold(OptionalInt.empty(), toLeader));
      perform.accept(new FlowStep.Run(stall));
      perform.accept(new MessageStep.Release(OptionalInt.empty(), toLeader, false));
      runMillis(5, 20);
    }
    perform.accept(new MachineStep.Pause(name, Optional.of(FREEZE)));
    runTimeouts(1);
    perform.accept(new ClientStep.StopClients());
    perform.accept(new FlowStep.Run(FREEZE));
  }

  /** Lets a successor take over while the leader hears nothing, and still gets requests. */
  private void transferUnheard(SimulatedMember leader) {
    String name = leader.id().name();
    var order = new Traffic(MessageKind.TIMEOUT_NOW, name, Traffic.ANYONE);
    var toLeader = new Traffic(MessageKind.ANY, Traffic.ANYONE, name);
    var moment =
        new FlowStep.Run(
            Duration.ofNanos(cluster.options().core().electionTimeoutNanos() / STALE_READS));
    perform.accept(new MessageStep.Hold(OptionalInt.empty(), order));
    transfer(leader, Optional.empty());
    perform.accept(moment);
    perform.accept(new MessageStep.Hold(OptionalInt.empty(), toLeader));
    perform.accept(new MessageStep.Release(OptionalInt.empty(), order, false));
    for (int i = 0; i < STALE_READS; i++) {
      perform.accept(moment);
      perform.accept(new ClientStep.Read("reader" + i, 0, true, name));
    }
    perform.accept(new MessageStep.Release(OptionalInt.empty(), toLeader, false));
    runTimeouts(2);
  }

  private void transfer(SimulatedMember leader, Optional<MemberName> target) {
    perform.accept(
        new AdminStep(
            new AdminStep.Call.Transfer(target),
            leader.id().name(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            AdminStep.ADMIN));
  }

  /**
   * Delays a snapshot on its way to a follower until the leader has compacted its log beyond that
   * snapshot for lack of room. The follower then needs a second snapshot.
   */
  private void sendOutdatedSnapshot(SimulatedMember leader) {
    List<String> followers =
        leader.status().configuration().voters().stream()
            .filter(voter -> !voter.equals(leader.id()))
            .map(MemberId::name)
            .toList();
    if (followers.size() < 2) {
      return; // The leader could not commit anything without the follower.
    }
    String follower = draws.pick(followers);
    var compact = new MachineStep.Snapshot(leader.id().name());
    var chunks = new Traffic(MessageKind.SNAPSHOT, Traffic.ANYONE, follower);

    perform.accept(new NetworkStep.Isolate(follower));
    runMillis(500, 1_500);
    perform.accept(compact);
    runMillis(20, 50);

    perform.accept(new MessageStep.Hold(OptionalInt.empty(), chunks));
    perform.accept(new NetworkStep.Heal());
    runTimeouts(1);

    perform.accept(new NetworkStep.Isolate(follower));
    runMillis(100, 800);
    perform.accept(new ClientStep.StopClients());
    runTimeouts(1);
    perform.accept(compact);
    runMillis(20, 50);
    perform.accept(new MachineStep.ShortenLog(leader.id().name()));

    perform.accept(new NetworkStep.Heal());
    perform.accept(new MessageStep.Release(OptionalInt.empty(), chunks, false));
  }

  private void runMillis(long least, long most) {
    perform.accept(new FlowStep.Run(Duration.ofMillis(draws.between(least, most))));
  }

  private void runTimeouts(int count) {
    long timeoutNanos = cluster.options().core().electionTimeoutNanos();
    perform.accept(new FlowStep.Run(Duration.ofNanos(count * timeoutNanos)));
  }
}
