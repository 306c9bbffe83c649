package sys.storage.harness.simulation.runs.standby;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.Promotion;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;

/**
 * The phase without faults: all clusters follow one primary, which then hands over to a standby.
 */
final class Settling {

  private static final int ROUND_MILLIS = 200;
  private static final int MAX_ROUNDS = 200;
  private static final int WRITES = 5;

  private final World world;
  private final Switches switches;
  private final Clients clients;

  Settling(World world, Switches switches, Clients clients) {
    this.world = world;
    this.switches = switches;
    this.clients = clients;
  }

  /** Returns the primary at the end. */
  Cluster run() {
    world.endFaults();
    List<Cluster> clusters = world.regions();
    clusters.forEach(Cluster::commit);
    // The first promotion must end even if a primary answers, and cannot hand over.
    clusters.forEach(cluster -> cluster.setAccess(PromotionMode.FORCED, false));
    Cluster primary =
        world.draws().chance(0.3)
            ? world.draws().pick(clusters)
            : clusters.stream()
                .max(Comparator.comparingLong(cluster -> cluster.state().revision()))
                .orElseThrow();
    switches.followByAll(primary);
    if (primary.lineage().role() == ClusterRole.FENCED) {
      switches.follow(primary, clusters.get((primary.region() + 1) % clusters.size()));
    }
    promote(primary);
    converge(primary);
    Optional<Cluster> next =
        clusters.stream()
            .filter(cluster -> !cluster.equals(primary) && hasCopied(cluster, primary))
            .findFirst();
    next.ifPresent(standby -> switchOver(primary, standby));
    return next.orElse(primary);
  }

  private void promote(Cluster cluster) {
    switches.promote(cluster);
    await(() -> cluster.lineage().role() == ClusterRole.PRIMARY, "the promotion does not end");
  }

  private void switchOver(Cluster former, Cluster next) {
    write(former);
    next.setAccess(PromotionMode.PLANNED, false);
    if (world.draws().chance(0.5)) {
      switches.follow(former, next);
    }
    promote(next);
    world.require(
        next.lineage().promotion().filter(Promotion::lossless).isPresent(),
        "PlannedSwitchesAreLossless",
        () -> "%s took over from %s by force".formatted(next, former));
    switches.followByAll(next);
    converge(next);
  }

  private void write(Cluster primary) {
    for (int i = 0; i < WRITES; i++) {
      clients.send(primary);
    }
    primary.commit();
  }

  private void converge(Cluster primary) {
    write(primary);
    await(
        () ->
            world.regions().stream()
                .allMatch(
                    it -> it.equals(primary) || hasCopied(it, primary) || refuses(it, primary)),
        "a standby neither has the primary's state nor a reason to refuse it");
  }

  private static boolean hasCopied(Cluster standby, Cluster primary) {
    return !standby.lineage().ownsEpoch()
        && standby.lineage().epochs().equals(primary.lineage().epochs())
        && standby.state().hash().hash() == primary.state().hash().hash();
  }

  /** Whether the standby reports a refusal, and one of the documented reasons applies. */
  private boolean refuses(Cluster standby, Cluster primary) {
    if (standby.leader().copying().filter(it -> it.state().equals(Copying.REFUSED)).isEmpty()) {
      return false;
    }
    EpochHistory own = standby.lineage().epochs();
    EpochHistory source = primary.lineage().epochs();
    long revision = standby.state().revision();
    boolean isUnrelated = revision > 0 && (own.isEmpty() || !own.origin().equals(source.origin()));
    boolean isFormerPrimary =
        !own.id().equals(source.id())
            && own.latest().stream().anyMatch(epoch -> epoch.id().equals(source.id()));
    if (isUnrelated) {
      world.meet(Rare.STANDBY_REFUSED_AN_UNRELATED_CLUSTER);
    }
    return isUnrelated || isFormerPrimary || revision > primary.state().revision();
  }

  private void await(BooleanSupplier condition, String failure) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      world.pass(ROUND_MILLIS);
      for (Cluster cluster : world.regions()) {
        cluster.members().forEach(Member::catchUp);
        cluster.members().forEach(Member::work);
      }
      if (condition.getAsBoolean()) {
        return;
      }
    }
    List<String> clusters =
        world.regions().stream().map(it -> it + " " + it.leader().copying()).toList();
    throw world.violation("StandbysConverge", failure + ": " + clusters);
  }
}
