package sys.storage.harness.simulation.runs.standby;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** The role changes that users ask for, both sensible and mistaken. */
final class Switches {

  private static final List<PromotionMode> MODES =
      List.of(
          PromotionMode.AUTOMATIC,
          PromotionMode.AUTOMATIC,
          PromotionMode.PLANNED,
          PromotionMode.FORCED);

  private static final int REFUSED_CALLS = 5;
  private static final int REFUSED_CALL_MILLIS = 4_000;

  private final World world;

  Switches(World world) {
    this.world = world;
  }

  void follow(Cluster follower, Cluster source) {
    follower.setPrimaryRegion(OptionalInt.of(source.region()));
    propose(follower, new StandbyCommand.Follow(follower.lineage().standing().version()));
  }

  void promote(Cluster standby) {
    propose(standby, new StandbyCommand.Promote(standby.lineage().standing().version()));
  }

  private void propose(Cluster cluster, StandbyCommand.RoleChange change) {
    World.Fate fate = world.fate();
    if (fate == World.Fate.LATE || fate == World.Fate.DUPLICATED) {
      world.later(() -> cluster.execute(change));
    }
    switch (fate) {
      case DELIVERED, DUPLICATED -> cluster.execute(change);
      case ANSWER_LOST -> cluster.append(change);
      case LOST, LATE -> {}
    }
  }

  void any() {
    Cluster cluster = world.draws().pick(world.regions());
    switch (world.draws().below(15)) {
      case 0, 1, 2 -> anyIn(ClusterRole.STANDBY).ifPresent(this::plannedSwitch);
      case 3 -> anyIn(ClusterRole.STANDBY).ifPresent(this::failOver);
      case 4 -> world.regions().forEach(this::promote);
      case 5 -> anyIn(ClusterRole.PROMOTING).ifPresent(this::cancel);
      case 6 -> applyManifest(cluster, world.draws().pick(world.regions()));
      case 7 -> anyIn(ClusterRole.FENCED).ifPresent(this::failBack);
      case 8 -> {
        // Without endpoints, a standby does not wait for its primary.
        cluster.setPrimaryRegion(OptionalInt.empty());
        promote(cluster);
      }
      case 9 -> anyIn(ClusterRole.STANDBY).ifPresent(this::contestedSwitch);
      case 11 -> anyIn(ClusterRole.STANDBY).ifPresent(this::switchWithWrongPassword);
      case 10 -> cluster.setAccess(world.draws().pick(MODES), world.draws().chance(0.3));
      default -> anyIn(ClusterRole.PRIMARY).ifPresent(this::followByAll);
    }
  }

  /** Names any cluster as the primary, as an outdated manifest does. */
  private void applyManifest(Cluster follower, Cluster source) {
    Lineage own = follower.lineage();
    EpochHistory before = source.lineage().epochs();
    try {
      var link = new Link(world, follower.region(), source.region());
      if (Fencing.objectionToFollowing(own, link).isPresent()) {
        world.meet(Rare.STANDBY_ROLE_REFUSED_BY_A_PRIMARY);
        return;
      }
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
    boolean isPredecessor =
        before.equals(source.lineage().epochs())
            && !before.id().equals(own.epochs().id())
            && own.epochs().latest().stream().anyMatch(epoch -> epoch.id().equals(before.id()));
    world.require(
        !(own.standing().acceptsWrites() && own.promotion().isPresent() && isPredecessor),
        "PrimariesKeepTheirRole",
        () -> "%s follows its predecessor, %s".formatted(follower, source));
    follow(follower, source);
  }

  private Optional<Cluster> anyIn(ClusterRole role) {
    List<Cluster> found =
        world.regions().stream().filter(cluster -> cluster.lineage().role() == role).toList();
    return found.isEmpty() ? Optional.empty() : Optional.of(world.draws().pick(found));
  }

  private Cluster primaryOf(Cluster standby) {
    return world.regions().get(standby.primaryRegion().orElse(standby.region()));
  }

  /** The primary is told to follow before the promotion, or at some time after it. */
  private void plannedSwitch(Cluster standby) {
    Cluster primary = primaryOf(standby);
    if (world.draws().chance(0.5)) {
      follow(primary, standby);
    } else {
      world.later(() -> follow(world.regions().get(primary.region()), standby));
    }
    promote(standby);
  }

  /** The primary is promoted again just after it was asked to hand over. */
  private void contestedSwitch(Cluster standby) {
    Cluster primary = primaryOf(standby);
    follow(primary, standby);
    promote(standby);
    work(standby);
    primary.setPrimaryRegion(OptionalInt.empty());
    promote(primary);
    work(primary);
  }

  /** The user corrects the password after the standby's patience has expired. */
  private void switchWithWrongPassword(Cluster standby) {
    standby.setAccess(standby.promotionMode(), true);
    promote(standby);
    for (int calls = 0; calls < REFUSED_CALLS; calls++) {
      work(standby);
      world.pass(REFUSED_CALL_MILLIS);
    }
    standby.setAccess(standby.promotionMode(), false);
  }

  private static void work(Cluster cluster) {
    cluster.leader().catchUp();
    cluster.leader().work();
  }

  private void failOver(Cluster standby) {
    world.isolate(primaryOf(standby).region());
    promote(standby);
  }

  private void cancel(Cluster promoting) {
    follow(promoting, primaryOf(promoting));
  }

  private void failBack(Cluster fenced) {
    follow(fenced, world.regions().get((fenced.region() + 1) % world.regions().size()));
    promote(fenced);
  }

  void followByAll(Cluster primary) {
    for (Cluster cluster : world.regions()) {
      if (!cluster.equals(primary)) {
        follow(cluster, primary);
      }
    }
  }
}
