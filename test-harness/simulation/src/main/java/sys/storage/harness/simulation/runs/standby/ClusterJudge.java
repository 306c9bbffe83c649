package sys.storage.harness.simulation.runs.standby;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.raft.client.admin.StandbyStatus.Promotion;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.HandOver;

/** Checks each entry that one cluster commits. {@link StandbyRun} lists the invariants. */
final class ClusterJudge {

  private final World world;
  private final UUID cluster;
  private final Map<UUID, EpochRecord> epochs;
  private Execution before;
  private Version version;
  private long index;

  /**
   * @param epochs by id; shared by all clusters
   * @param start the state before the cluster's first entry
   */
  ClusterJudge(
      World world, UUID cluster, Map<UUID, EpochRecord> epochs, Execution start, Version version) {
    this.world = world;
    this.cluster = cluster;
    this.epochs = epochs;
    this.before = start;
    this.version = version;
  }

  /** The last write that the cluster has. */
  Version version() {
    return version;
  }

  void committed(Entry entry, Execution after, KeyValueState state) {
    index = entry.index();
    require(
        after.revision() >= before.revision(),
        "RevisionsNeverDecrease",
        () -> "goes from revision %d to %d".formatted(before.revision(), after.revision()));
    Lineage lineage = after.lineage();
    boolean isPrimary = lineage.role() == ClusterRole.PRIMARY;
    if (!lineage.epochs().isEmpty() && (isPrimary || lineage.ownsEpoch())) {
      EpochRecord epoch =
          epochs.computeIfAbsent(lineage.epochs().id(), _ -> new EpochRecord(cluster));
      require(
          epoch.owner().equals(cluster),
          "OnePrimaryPerEpoch",
          () -> "is a primary in the epoch of " + epoch.owner());
    }
    if (entry.kind() == Entry.Kind.COMMAND && !StandbyCodec.isOne(entry)) {
      clientCommand(entry, after, state);
    } else if (isPrimary && before.lineage().role() == ClusterRole.PROMOTING) {
      promoted(after, state);
    }
    if (lineage.position().filter(it -> it.index() != ReplicationPosition.UNKNOWN).isPresent()) {
      copied(after);
    } else if (lineage.isSource()) {
      epochOf(lineage)
          .commit(index, new EpochRecord.State(after.hash(), after.revision(), version));
    }
    before = after;
  }

  /** Notes that the cluster has told a standby that it accepts no more writes. */
  void handedOver(HandOver request, Lineage answered) {
    EpochHistory own = answered.epochs();
    if (answered.isSource()
        && own.origin().equals(request.origin())
        && own.number() < request.number()) {
      epochOf(answered).end();
    }
  }

  private EpochRecord epochOf(Lineage lineage) {
    return Objects.requireNonNull(epochs.get(lineage.epochs().id()));
  }

  private void clientCommand(Entry entry, Execution after, KeyValueState state) {
    Lineage lineage = before.lineage();
    boolean refused = after.reply().equals(Clients.READ_ONLY) && after.hash() == before.hash();
    if (refused) {
      return;
    }
    require(
        lineage.role() == ClusterRole.PRIMARY
            && (lineage.epochs().isEmpty() || !epochOf(lineage).hasEnded()),
        "NoWriteAfterHandOver",
        () -> "executes a write as " + lineage.standing());
    Optional<ClientSequence> session = Clients.sessionOf(entry);
    boolean isRetry = session.filter(version::includes).isPresent();
    if (after.revision() > before.revision()) {
      require(!isRetry, "RetriesApplyOnce", () -> "executes " + session + " again");
      version = new Version(version, state, session);
      require(
          version.claimRevision(),
          "RevisionsAreUsedOnce",
          () -> "uses revision %d for other contents".formatted(after.revision()));
    } else if (isRetry && lineage.epochs().number() > 1) {
      long start = lineage.epochs().latest().getLast().revisionBefore();
      if (version.at(start).includes(session.orElseThrow())) {
        world.meet(Rare.STANDBY_ANSWERED_RETRY_OF_FORMER_PRIMARY);
      }
    }
  }

  private void promoted(Execution after, KeyValueState state) {
    Lineage former = before.lineage();
    Lineage lineage = after.lineage();
    if (former.epochs().isEmpty() || lineage.epochs().id().equals(former.epochs().id())) {
      world.meet(Rare.STANDBY_RESUMED_ITS_OWN_EPOCH);
      return;
    }
    // Only a restored standby may report no promotion. Its data is checked anyway.
    require(
        lineage.promotion().isPresent()
            || former
                .position()
                .filter(it -> it.index() == ReplicationPosition.UNKNOWN)
                .isPresent(),
        "PromotionsHaveWhatTheyClaim",
        () -> "reports no promotion, and so does not fence its primary");
    Promotion promotion =
        lineage
            .promotion()
            .orElse(
                new Promotion(lineage.epochs().latest().getLast().revisionBefore(), false, false));
    EpochRecord epoch = epochOf(former);
    Version acknowledged = epoch.last().version();
    require(
        acknowledged.at(promotion.revision()).equals(version) && version.hasKeysOf(state),
        "PromotionsHaveWhatTheyClaim",
        () -> "lacks writes after " + promotion);
    if (promotion.lossless()) {
      world.meet(Rare.STANDBY_PROMOTED_WITHOUT_LOSS);
      require(
          acknowledged.equals(version) && epoch.last().hash() == after.hash(),
          "PromotionsHaveWhatTheyClaim",
          () -> "reports %s, but the primary had %s".formatted(promotion, epoch.last().revision()));
      require(
          epoch.continueIn(cluster),
          "OneSuccessorPerEpoch",
          () -> "is the second to continue from revision " + promotion.revision());
    } else {
      world.meet(Rare.STANDBY_PROMOTED_BY_FORCE);
      former.successor().ifPresent(successor -> overtook(successor, former, lineage));
    }
  }

  /** The successor starts the next epoch, and only a higher number can end that one. */
  private void overtook(UUID successor, Lineage former, Lineage lineage) {
    world.meet(Rare.STANDBY_PROMOTED_IN_PLACE_OF_THE_SUCCESSOR);
    var fence = new HandOver(cluster, lineage.epochs().origin(), lineage.epochs().number());
    require(
        fence.number() > former.epochs().number() + 1,
        "SuccessorsCanBeFenced",
        () -> "cannot fence %s with %s".formatted(successor, fence));
  }

  private void copied(Execution after) {
    Lineage lineage = after.lineage();
    long position = lineage.position().orElseThrow().index();
    Optional<EpochRecord.State> original =
        epochOf(lineage)
            .at(position)
            .filter(it -> it.hash() == after.hash() && it.revision() == after.revision());
    require(
        original.isPresent(),
        "StandbysHaveCommittedStates",
        () ->
            "has a state at revision %d that the primary did not commit at index %d"
                .formatted(after.revision(), position));
    Version next = original.orElseThrow().version();
    List<Version> discarded = version.missingFrom(next);
    for (Version write : discarded) {
      require(
          after.kept().filter(kept -> kept.records(write, version)).isPresent()
              && after.kept().map(KeptWrites::range).equals(lineage.diverged()),
          "DiscardedWritesAreKept",
          () -> "discards revision %d, and keeps %s".formatted(write.revision(), after.kept()));
      world.meet(Rare.STANDBY_KEPT_DIVERGED_WRITES);
    }
    if (before.lineage().ownsEpoch() && lineage.epochs().continues(before.lineage().epochs())) {
      world.meet(Rare.STANDBY_FOLLOWED_ITS_SUCCESSOR);
    }
    version = next;
  }

  private void require(boolean holds, String invariant, Supplier<String> text) {
    world.require(
        holds, invariant, () -> "at entry %d, cluster %s %s".formatted(index, cluster, text.get()));
  }
}
