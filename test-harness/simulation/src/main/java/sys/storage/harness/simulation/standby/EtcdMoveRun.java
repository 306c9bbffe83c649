package sys.storage.harness.simulation.standby;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import sys.storage.harness.simulation.choice.Draws;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;

/**
 * A cluster follows an etcd, and a user starts, undoes and forces switches, while calls and
 * proposals fail and a deposed leader goes on working. The invariants:
 *
 * <ul>
 *   <li>CopiesMatchEtcd: the cluster has the keys that etcd had at the cluster's revision.
 *   <li>SwitchesLoseNothing: the cluster takes over with etcd's revision, keys, leases and users,
 *       unless it was forced and reports a loss (rule 41).
 *   <li>OneStoreAcceptsWrites: etcd keeps its alarm from the seal on, unless the attempt ends (rule
 *       42).
 *   <li>EtcdIsShutDownFirst: only a forced switch takes over from an etcd that answers (rule 43).
 *   <li>ForeignAlarmsStay: the cluster disarms only its own alarms.
 *   <li>ForeignAlarmsStopSwitches: no copy is sealed while etcd has another CORRUPT alarm.
 *   <li>UndoRestoresWrites: without faults, etcd accepts writes after an undo.
 *   <li>MovesConverge: without faults, the copy catches up and a switch ends.
 *   <li>MembersAgree: all members have the same lineage, also after a restart.
 * </ul>
 */
public final class EtcdMoveRun {
  static final long FOREIGN_ALARM = 1;

  private static final int MOST_STEPS = 600;
  private static final int SETTLING_STEPS = 1_000;
  private static final int STEP_MILLIS = 200;

  /** The number of steps in which a leader without faults notices a change. */
  private static final int STEPS_TO_NOTICE = 3;

  private static final int STEPS_TO_SEAL = 30;

  private final World world;
  private final Draws draws;
  private final ModelEtcd etcd;
  private final EtcdCopy cluster;

  /** The first member is the leader, and the second is a deposed leader. */
  private final List<EtcdFollower> members = new ArrayList<>();

  public EtcdMoveRun(long seed) {
    this.world = new World(seed, this::event);
    this.draws = world.draws();
    this.etcd = new ModelEtcd(draws);
    this.cluster = new EtcdCopy(world, etcd);
    members.add(new EtcdFollower(world, etcd, cluster));
    members.add(new EtcdFollower(world, etcd, cluster));
  }

  /**
   * Plays the seed.
   *
   * @throws Violation when an invariant does not hold
   */
  public void run() {
    try (cluster) {
      world.beginFaults();
      for (int left = draws.below(MOST_STEPS); left > 0; left--) {
        step();
      }
      world.endFaults();
      if (!cluster.isPrimary()) {
        settle();
      }
    } finally {
      members.forEach(EtcdFollower::close);
    }
  }

  /** Plays a random event, including those that cannot happen inside a member's call. */
  private void step() {
    switch (draws.below(100)) {
      case 0, 1 -> draws.pick(members).restart();
      case 2 -> interfere(() -> etcd.authRevision++);
      case 3 -> interfere(etcd.alarms::clear);
      default -> event();
    }
  }

  /**
   * Changes etcd, and gives the leader time to notice. No leader could notice a change in the last
   * moment before etcd's shutdown.
   */
  private void interfere(Runnable change) {
    world.endFaults();
    if (etcd.running && !etcd.endpointMoved && !cluster.isPrimary()) {
      change.run();
      etcd.write();
      members.forEach(member -> work(member, STEPS_TO_NOTICE));
      cluster.checkThatEtcdIsStopped();
    }
    world.beginFaults();
  }

  private void event() {
    world.pass(draws.between(1, STEP_MILLIS));
    int what = draws.below(100);
    if (what < 45) {
      if (!world.fails()) {
        members.getFirst().catchUp();
      }
      members.getFirst().work();
    } else if (what < 55) {
      members.getLast().work();
    } else if (what < 83) {
      etcd.write();
    } else if (what < 86) {
      world.deliverOne();
    } else if (!cluster.isPrimary()) {
      disturb();
    }
  }

  private void disturb() {
    switch (draws.below(24)) {
      case 0, 1, 2, 3 -> cluster.promote();
      case 4, 5 -> cluster.follow();
      case 6, 7 -> Collections.reverse(members);
      case 8 -> etcd.compacted = etcd.revision();
      case 9 -> etcd.running = false;
      case 10 -> etcd.endpointMoved = true;
      case 11 -> world.pass(draws.between(1, 12_000));
      case 12 -> cluster.forced |= draws.chance(0.1);
      case 13 -> etcd.putLongKey();
      default -> reconnect();
    }
  }

  private void reconnect() {
    etcd.running = true;
    etcd.endpointMoved = false;
  }

  private void settle() {
    reconnect();
    cluster.forced = false;
    EtcdFollower leader = members.getFirst();
    if (draws.chance(0.5)) {
      cluster.follow();
      await("UndoRestoresWrites", () -> etcd.acceptsWrites() && leader.isAt(EtcdSwitch.NONE));
      await("MovesConverge", cluster::isUpToDate);
      etcd.alarms.add(FOREIGN_ALARM);
      cluster.promote();
      work(leader, STEPS_TO_SEAL);
      world.require(
          !cluster.lineage().isSealed(),
          "ForeignAlarmsStopSwitches",
          () -> leader.status().toString());
      etcd.alarms.remove(FOREIGN_ALARM);
    }
    cluster.promote();
    await("MovesConverge", () -> leader.isAt(EtcdSwitch.AWAITING_SHUTDOWN));
    if (draws.chance(0.3)) {
      interfere(draws.chance(0.5) ? etcd.alarms::clear : () -> etcd.authRevision++);
      world.endFaults();
      await("MovesConverge", () -> leader.isAt(EtcdSwitch.AWAITING_SHUTDOWN));
    }
    etcd.running = false;
    await("MovesConverge", cluster::isPrimary);
  }

  private void await(String invariant, BooleanSupplier reached) {
    for (int left = SETTLING_STEPS; left > 0; left--) {
      etcd.write();
      work(members.getFirst(), 1);
      if (reached.getAsBoolean()) {
        return;
      }
    }
    throw world.violation(invariant, "the leader stays at " + members.getFirst().status());
  }

  private void work(EtcdFollower member, int steps) {
    for (int i = 0; i < steps; i++) {
      world.pass(STEP_MILLIS);
      member.catchUp();
      member.work();
    }
  }
}
