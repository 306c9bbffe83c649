package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.simulation.fault.StepTrap.Moment;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.MachineStep.DiskState;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.harness.simulation.world.node.Survival;
import sys.storage.raft.core.CoreStatus;

/** Faults that make a disk slow, full or failing, or that lose or corrupt its data. */
final class DiskFaults {

  private static final long LONGEST_DOWN_MILLIS = 1_500;
  private static final long SLOWEST_SYNC_MILLIS = 100;

  private final Scene scene;
  private final Draws draws;

  DiskFaults(Scene scene) {
    this.scene = scene;
    this.draws = scene.draws();
  }

  private Optional<Duration> whileDown() {
    return Optional.of(Duration.ofMillis(draws.skewed(1, LONGEST_DOWN_MILLIS)));
  }

  Step kill(String victim) {
    return new MachineStep.Kill(victim, whileDown());
  }

  Step losePower(String victim) {
    return new MachineStep.Crash(victim, Survival.SOME, whileDown());
  }

  /** Kills the victim's process or cuts the power to its machine. */
  Step stop(String victim) {
    return draws.chance(0.5) ? kill(victim) : losePower(victim);
  }

  /** Cuts a machine's power, either now or at a moment when important writes may not be fsynced. */
  List<Step> losePowerSomewhere() {
    return switch (draws.below(4)) {
      case 0, 1 -> List.of(losePower(scene.any()));
      case 2 -> {
        String victim = scene.any();
        // The slow disk makes it likely that a large write is in flight when the power fails.
        scene.after(
            draws.between(10, SLOWEST_SYNC_MILLIS) * Scene.MILLI, () -> List.of(losePower(victim)));
        yield List.of(slowDown(victim, SLOWEST_SYNC_MILLIS));
      }
      default -> {
        scene.at(
            Moment.SNAPSHOT_INSTALLED,
            draws.skewed(0, 20 * Scene.MILLI),
            member -> List.of(losePower(member.name())));
        yield List.of();
      }
    };
  }

  Step slowDown(String node, long slowestMillis) {
    return new MachineStep.DiskTakes(node, Duration.ofMillis(slowestMillis));
  }

  /**
   * Slows down a random disk, or the disk of a member that is receiving a snapshot. That member is
   * also isolated while it writes the last chunk.
   */
  List<Step> slowDownSomewhere() {
    if (draws.chance(0.7)) {
      return List.of(slowDown(scene.any(), draws.between(1, SLOWEST_SYNC_MILLIS)));
    }
    long slowest = 10 * scene.electionTimeoutNanos() / Scene.MILLI;
    scene.at(
        Moment.SNAPSHOT_NEARLY_COMPLETE,
        0,
        receiver -> {
          scene.at(Moment.SNAPSHOT_COMPLETE, 0, it -> List.of(new NetworkStep.Isolate(it.name())));
          // If the receiver has a snapshot of its own to save, the incoming one overtakes it.
          return List.of(
              slowDown(receiver.name(), slowest), new MachineStep.Snapshot(receiver.name()));
        });
    return List.of(scene.scale());
  }

  Step fail(String node) {
    return new MachineStep.DiskIs(node, DiskState.FAILING);
  }

  Step hang(String node) {
    return new MachineStep.DiskIs(node, DiskState.HELD);
  }

  /** Fills the disk of any member, of a new learner, or of a member that receives a snapshot. */
  List<Step> fill() {
    return switch (draws.below(4)) {
      case 0, 1 -> List.of(fill(scene.any()));
      case 2 -> fillLearners();
      default -> fillDuringSnapshot();
    };
  }

  /**
   * Fills the receiver's disk just before the end of a snapshot. A disk that filled up earlier
   * would fail a log write first, so no snapshot would ever be refused.
   */
  private List<Step> fillDuringSnapshot() {
    scene.at(Moment.SNAPSHOT_NEARLY_COMPLETE, 0, receiver -> List.of(fill(receiver.name())));
    return List.of(scene.scale());
  }

  private List<Step> fillLearners() {
    scene.at(
        Moment.LEARNER_COMMITTED,
        draws.skewed(Scene.MILLI, 100 * Scene.MILLI),
        _ ->
            scene.leader().stream()
                .flatMap(leader -> leader.status().configuration().learners().stream())
                .map(learner -> fill(learner.name()))
                .toList());
    return List.of(scene.scale());
  }

  private static Step fill(String node) {
    return new MachineStep.DiskIs(node, DiskState.FULL);
  }

  List<Step> wipe(String victim) {
    return isAffordable(victim) ? List.of(new MachineStep.Wipe(victim)) : List.of();
  }

  /** Flips bits on the disk while the process is down. The next start must detect the damage. */
  List<Step> damage(String victim) {
    return isAffordable(victim) ? List.of(stop(victim), new MachineStep.Damage(victim)) : List.of();
  }

  /**
   * Whether the victim's disk may be lost. The other members must hold every committed entry and
   * must stay in the cluster. Raft promises nothing otherwise.
   */
  private boolean isAffordable(String victim) {
    return scene.kubernetes().isWantedForLong()
        && scene.kubernetes().wanted() >= 3
        && scene.cluster().machines().stream().noneMatch(it -> it.storage().isDamaged())
        && scene
            .leader()
            .filter(leader -> !leader.id().name().equals(victim))
            .map(SimulatedMember::status)
            .filter(this::everybodyHoldsEverything)
            .isPresent();
  }

  private boolean everybodyHoldsEverything(CoreStatus leader) {
    return leader.configurationCommitted()
        && !leader.configuration().isJoint()
        && leader.configuration().voters().size() >= 3
        && leader.configuration().voters().stream().allMatch(scene::runs)
        // The followers may have committed what the leader's own disk does not have yet.
        && leader.durableIndex() >= leader.commitIndex()
        && leader.peers().stream()
            .allMatch(peer -> peer.active() && peer.matchIndex() >= leader.commitIndex());
  }
}
