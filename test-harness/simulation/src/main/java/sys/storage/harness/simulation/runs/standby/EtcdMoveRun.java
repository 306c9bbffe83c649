package sys.storage.harness.simulation.runs.standby;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.standby.etcd.EtcdRelease;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.etcd.api.KeyValue;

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
 *   <li>EtcdIsShutDownFirst: only a forced switch takes over from an etcd that runs (rule 43).
 *   <li>AlarmsOpenNoHole: an alarm that weakens etcd needs an accepted risk (rule 44).
 *   <li>ChangedAccountsNeedAPerson: accounts that change under an alarm reach the copy only after a
 *       confirmation (rule 44).
 *   <li>CopiesKeepTheirHistory: a restored etcd changes no key of the copy (rule 45).
 *   <li>HoldsHaveACause: the leader does not take a healthy etcd for a restored one.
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
    etcd.release = EtcdRelease.parse(draws.pick(List.of("3.5.35", "3.5.36", "3.6.0", "3.7.0")));
    etcd.roomBytes = draws.chance(0.3) ? 0 : Long.MAX_VALUE;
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
      case 2, 3 -> interfere();
      case 4, 5, 6 -> answerQuestion();
      default -> event();
    }
  }

  /** Confirms what the leader asks, except for a shutdown, since etcd may start again. */
  private void answerQuestion() {
    EtcdFollower leader = members.getFirst();
    String code = leader.question().orElse("shutdown");
    String message = leader.status().message();
    switch (code.replaceFirst("-.*", "")) {
      case "risk" -> cluster.riskAccepted = true;
      case "accounts" -> cluster.uncheckedAccounts = Long.MAX_VALUE;
      case "history" ->
          world.require(
              cluster.getsDamaged
                  || cluster.etcdRestored
                  || message.contains("none of the copy's keys"),
              "HoldsHaveACause",
              () -> message);
      default -> {
        return;
      }
    }
    leader.confirm(code);
  }

  private void changeEtcd() {
    switch (draws.below(3)) {
      case 0 -> {
        etcd.authRevision++;
        if (!etcd.alarms.isEmpty()) {
          cluster.uncheckedAccounts = Math.min(cluster.uncheckedAccounts, etcd.authRevision);
        }
      }
      case 1 -> {
        etcd.alarms.clear();
        if (!cluster.lineage().etcdFindings().accountsGuarded()) {
          cluster.uncheckedAccounts =
              Long.MAX_VALUE; // A delayed alarm has gone before any leader saw it.
        }
      }
      default -> etcd.alarmsDisplaced = etcd.release.obeysOnlyLatestAlarm();
    }
  }

  /**
   * Changes etcd, and gives the leader time to notice. No leader could notice a change in the last
   * moment before etcd's shutdown.
   */
  private void interfere() {
    world.endFaults();
    if (etcd.running && !etcd.cutOff && !etcd.endpointMoved && !cluster.isPrimary()) {
      changeEtcd();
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
      case 14 -> etcd.cutOff = true;
      default -> reconnect();
    }
  }

  private void reconnect() {
    etcd.running = true;
    etcd.cutOff = false;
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
      restoreEtcd();
      etcd.raise(FOREIGN_ALARM);
      cluster.promote();
      work(leader, STEPS_TO_SEAL);
      world.require(
          !cluster.lineage().isSealed(),
          "ForeignAlarmsStopSwitches",
          () -> leader.status().toString());
      etcd.alarms.remove(FOREIGN_ALARM);
    } else if (cluster.getsDamaged) {
      // The watch is already open, so only the switch's own comparison can notice this damage.
      cluster.follow();
      await("MovesConverge", () -> etcd.acceptsWrites() && cluster.isUpToDate());
      etcd.putHeartbeat();
      cluster.damagedRevision = etcd.revision();
    }
    cluster.promote();
    await("MovesConverge", () -> leader.isAt(EtcdSwitch.AWAITING_SHUTDOWN));
    if (draws.chance(0.3)) {
      interfere();
      world.endFaults();
      await("MovesConverge", () -> leader.isAt(EtcdSwitch.AWAITING_SHUTDOWN));
    }
    etcd.cutOff = draws.chance(0.5);
    work(leader, STEPS_TO_SEAL);
    etcd.running = false;
    if (etcd.cutOff || !cluster.lineage().etcdFindings().addresses().complete()) {
      leader.confirm(leader.question().orElseThrow());
    }
    await("MovesConverge", cluster::isPrimary);
  }

  /** Restores etcd, and lets it pass the copy's revision, with or without the leader watching. */
  private void restoreEtcd() {
    EtcdFollower leader = members.getFirst();
    etcd.putHeartbeat();
    await(
        "MovesConverge",
        () ->
            cluster.isUpToDate()
                && cluster.lineage().etcdFindings().history()
                    instanceof EtcdFindings.SameHistory mark
                && mark.term() > 0);
    List<KeyValue> kept = cluster.keys();
    long reached = etcd.revision();
    cluster.etcdRestored = true;
    etcd.restore(draws.between(1, reached - 1));
    work(leader, draws.below(2));
    while (etcd.revision() <= reached) {
      etcd.putHeartbeat();
    }
    // Each of these hides one kind of evidence: the old keys, or the new log.
    if (draws.chance(0.5)) {
      etcd.compacted = etcd.revision();
    } else {
      etcd.index += etcd.revision();
    }
    leader.restart();
    work(leader, STEPS_TO_SEAL);
    world.require(
        cluster.keys().equals(kept), "CopiesKeepTheirHistory", () -> leader.status().toString());
    await("MovesConverge", cluster::isUpToDate);
  }

  private void await(String invariant, BooleanSupplier reached) {
    for (int left = SETTLING_STEPS; left > 0; left--) {
      etcd.write();
      answerQuestion();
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
