package sys.storage.harness.simulation.runs.standby;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;

/**
 * Two or three clusters copy each other's logs, switch roles and are restored, while calls and
 * proposals fail. One of them is backed up and archived. In the end, volumes are rolled back. The
 * invariants:
 *
 * <ul>
 *   <li>StandbysHaveCommittedStates: a standby has the state that the epoch's owner committed at
 *       the standby's position (rule 26).
 *   <li>OnePrimaryPerEpoch: only one cluster accepts writes in an epoch (rule 27).
 *   <li>OneSuccessorPerEpoch: only one cluster continues an epoch without a gap (rule 27).
 *   <li>RevisionsAreUsedOnce: no two writes to a store have the same revision (rule 22).
 *   <li>RevisionsNeverDecrease: a cluster's revision never decreases.
 *   <li>NoWriteAfterHandOver: only a primary whose epoch has not ended executes writes (rule 28).
 *   <li>SuccessorsCanBeFenced: a cluster that is promoted in place of a known successor can end
 *       that successor's epoch (rule 28).
 *   <li>PromotionsHaveWhatTheyClaim: a promoted cluster has every write up to the revision that it
 *       reports. If it reports no loss, it has every write of the previous epoch.
 *   <li>PrimariesAreAskedFirst: a promotion that has caught up asks the primary to hand over.
 *   <li>DiscardedWritesAreKept: a cluster records the writes that it discards (rule 29).
 *   <li>RetriesApplyOnce: a cluster that has a session's write does not execute it again.
 *   <li>MembersAgree: an entry has the same reply, state and lineage on all members of a cluster.
 *   <li>StandbysConverge: without faults, a promotion ends, and each standby reaches the primary's
 *       state or refuses it for a documented reason.
 *   <li>PlannedSwitchesAreLossless: without faults, a promotion loses nothing.
 *   <li>PrimariesAreNotOverruled: unless the user forces it, a standby does not take over without a
 *       hand-over from a primary that answers (rule 34).
 *   <li>PrimariesKeepTheirRole: a promoted cluster does not follow its predecessor (rule 35).
 *   <li>RestoredClustersAreNotFenced: a backup of a fenced cluster restores as a primary.
 *   <li>BackupsHaveEarlierWrites: a backup has every write that was acknowledged before it was
 *       requested, unless it is marked as unconfirmed (rule 30).
 *   <li>RestoredStatesExisted: a restored state is one that the cluster had, at the reported
 *       revision (rule 31).
 *   <li>RestoresReachWhatWasAsked: a restore without a warning has the state at the requested time
 *       or revision (rule 31).
 *   <li>RetentionKeepsItsPromise: the newest backups, the verified one, and every moment since the
 *       oldest of the newest backups can still be restored (rule 32).
 *   <li>BackupsHaveNoSecret: no file in the destination has any cluster's secret (rule 33).
 *   <li>NothingFallsBackToPlainText: once there is a key, all data is stored encrypted.
 *   <li>OldFilesStopNoBackup: without faults, a backup succeeds beside locked and cold files.
 *   <li>UnfinishedBackupsAreDeleted: a backup removes what was left unfinished two days before.
 *   <li>ArchivesCatchUp: without faults, a restore to the present is exact.
 *   <li>NothingThrows: no step ends with an unchecked exception.
 * </ul>
 */
public final class StandbyRun {

  private static final int STEPS = 900;
  private static final int MAX_STEP_MILLIS = 120;

  /** Long enough for a promotion to give up on the primary. */
  private static final int MAX_PAUSE_MILLIS = 12_000;

  private final World world;
  private final Draws draws;
  private final Clients clients;
  private final Switches switches;
  private final Draws backupDraws;
  private final Map<UUID, EpochRecord> epochs = new HashMap<>();
  private final List<Cluster.Backup> backups = new ArrayList<>();

  public StandbyRun(long seed) {
    this.world = new World(seed, this::event);
    this.draws = world.draws();
    this.clients = new Clients(draws);
    this.switches = new Switches(world);
    this.backupDraws = Choices.of(seed).of("backups");
  }

  /**
   * Returns the rare situations that occurred.
   *
   * @throws Violation when an invariant does not hold
   */
  public Set<Rare> run() {
    try (var archive = new Backups(world, backupDraws, clients)) {
      begin();
      for (int i = 0; i < STEPS; i++) {
        step();
        if (backupDraws.chance(0.1)) {
          archive.event();
        }
      }
      new Rollbacks(world, clients, archive).run(new Settling(world, switches, clients).run());
      return world.met();
    } catch (Violation violation) {
      throw violation;
    } catch (RuntimeException failure) {
      Violation violation = world.violation("NothingThrows", failure.toString());
      violation.initCause(failure);
      throw violation;
    } finally {
      world.regions().forEach(Cluster::close);
    }
  }

  private void begin() {
    int regions = draws.chance(0.7) ? 3 : 2;
    for (int region = 0; region < regions; region++) {
      world.regions().add(new Cluster(world, region, epochs, Optional.empty(), false));
    }
    if (draws.chance(0.1)) {
      // With data of its own, this cluster is unrelated to the others.
      clients.send(world.regions().getLast());
    }
    switches.followByAll(world.regions().getFirst());
    world.beginFaults();
  }

  /** Restarts and restores free a state machine, so they cannot happen inside one of its calls. */
  private void step() {
    Cluster cluster = draws.pick(world.regions());
    int what = draws.below(1_000);
    if (what < 20) {
      cluster.anyMember().restart();
    } else if (what < 25) {
      backups.add(cluster.backup());
    } else if (what < 27) {
      replace(cluster);
    } else {
      event();
    }
  }

  /**
   * A recovery uses the data of a surviving member. A backup may be of a cluster that still runs.
   */
  private void replace(Cluster old) {
    Cluster.Backup from =
        backups.isEmpty() || draws.chance(0.5) ? old.backup() : draws.pick(backups);
    world.pass(draws.between(1, MAX_PAUSE_MILLIS));
    boolean isBackup = draws.chance(0.6);
    var restored = new Cluster(world, old.region(), epochs, Optional.of(from), isBackup);
    world.require(
        !isBackup || restored.lineage().role() != ClusterRole.FENCED,
        "RestoredClustersAreNotFenced",
        () -> restored + " was restored from a backup");
    restored.setPrimaryRegion(old.primaryRegion());
    world.regions().set(old.region(), restored);
    old.close();
    world.meet(
        restored.lineage().standing().acceptsWrites()
            ? Rare.STANDBY_PRIMARY_RESTORED
            : Rare.STANDBY_RESTORED);
  }

  private void event() {
    world.pass(draws.between(1, MAX_STEP_MILLIS));
    Cluster cluster = draws.pick(world.regions());
    Member member = cluster.anyMember();
    int what = draws.below(200);
    if (what < 80) {
      if (!world.fails()) {
        cluster.leader().catchUp();
      }
      cluster.leader().work();
    } else if (what < 95) {
      member.work();
    } else if (what < 145) {
      write(cluster);
    } else if (what < 155) {
      cluster.commit();
    } else if (what < 170) {
      member.advanceTo(draws.between(member.state().appliedIndex(), cluster.commitIndex()));
    } else if (what < 176) {
      world.deliverOne();
    } else if (what < 181) {
      switches.any();
    } else {
      disturb(cluster, member);
    }
  }

  /** Most clients find a primary. */
  private void write(Cluster chosen) {
    Cluster cluster = chosen;
    for (int tries = 0; tries < 2 && !cluster.lineage().standing().acceptsWrites(); tries++) {
      cluster = draws.pick(world.regions());
    }
    clients.send(cluster);
    if (draws.chance(0.6)) {
      cluster.commit();
    }
  }

  private void disturb(Cluster cluster, Member member) {
    switch (draws.below(19)) {
      case 0, 1, 2, 3 -> cluster.elect();
      case 4, 5, 6 -> member.compactLog();
      case 7, 8, 9, 10, 11 -> {
        member.catchUp();
        var _ = member.takeSnapshot();
      }
      case 12, 13 ->
          cluster.append(
              new ReplicatedSettings(FeatureLevel.HIGHEST, world.settings())
                  .with(world.newSecret()));
      case 14 -> world.isolate(cluster.region());
      case 15 -> world.pass(draws.between(1, MAX_PAUSE_MILLIS));
      default -> world.heal();
    }
  }
}
