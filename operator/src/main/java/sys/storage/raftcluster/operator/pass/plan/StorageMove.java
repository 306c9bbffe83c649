package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.workload.VolumeApproval;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * Moves the voters to another storage class or to smaller volumes, if {@code spec.replaceVolumes}
 * permits that. After the {@link VolumeProof}, this class gives up one claim at a time. {@link
 * MemberReplacement} and {@link MembershipChange} then treat it like any deleted claim, so they
 * finish that member even if the spec is rolled back.
 *
 * <p>The move stops at the first failure, because it gives up a claim only while every voter is
 * healthy. It never replaces a claim that is newer than its approval, so it ends even if something
 * enlarges each new claim.
 */
final class StorageMove {

  /** A successor takes the pod of its predecessor, so the other voters must be a majority. */
  private static final int FEWEST_VOTERS = 3;

  /** A volume holds two snapshots and the log. */
  private static final double VOLUME_PER_DATA = 2.5;

  /** Even an empty store needs room for the file system and for a large write. */
  private static final long SMALLEST_VOLUME = 16 << 20;

  private StorageMove() {}

  /** Returns the next step of the move. The cluster must be settled in all other respects. */
  static Optional<Action> next(Situation situation) {
    DesiredState desired = situation.desired();
    List<ObservedClaim> due = due(desired, situation.seen());
    if (due.isEmpty()) {
      return end(situation);
    }
    return notPermitted(desired, situation.seen(), due.getFirst())
        .or(() -> tooFewVoters(situation))
        .or(() -> unhealthyVoters(situation))
        .or(() -> dataDoesNotFit(situation, due))
        .or(() -> VolumeProof.probed(desired).map(approval -> replaceOne(situation, approval, due)))
        .or(() -> Optional.of(VolumeProof.next(desired, situation.seen(), due)));
  }

  /** Says why the volumes of a hibernated cluster do not follow the spec. */
  static Optional<Action> whileHibernated(DesiredState desired, Observation seen) {
    return due(desired, seen).stream()
        .findFirst()
        .map(claim ->
            notPermitted(desired, seen, claim)
                .orElseGet(() ->
                    refused(
                        difference(desired, seen, claim)
                            + ", and only running members can move: raise spec.replicas")));
  }

  /** The members' claims that only a replacement can bring in line with the spec. */
  static List<ObservedClaim> due(DesiredState desired, Observation seen) {
    return claimsOfMembers(desired, seen).filter(claim -> isDue(desired, seen, claim)).toList();
  }

  static boolean isDue(DesiredState desired, Observation seen, ObservedClaim claim) {
    return seen.storage().requestOf(claim).filter(it -> !mayStay(desired, it)).isPresent();
  }

  /**
   * Whether the claim needs no replacement. Without {@code replaceVolumes}, the size in the spec is
   * a minimum.
   */
  private static boolean mayStay(DesiredState desired, VolumeRequest claim) {
    return desired.volumes().replace()
        ? desired.volume().accepts(claim)
        : desired.volume().acceptsClassOf(claim);
  }

  /** Leaves out the claims that were retained from removed members. */
  static Stream<ObservedClaim> claimsOfMembers(DesiredState desired, Observation seen) {
    Set<String> members =
        seen.leader()
            .asOptional()
            .map(leader -> leader.configuration().configuration().members())
            .map(ids -> ids.stream().map(MemberId::name).collect(Collectors.toSet()))
            .orElseGet(seen.recorded()::members);
    return seen.claims().values().stream()
        .filter(claim -> members.contains(desired.names().pod(claim.ordinal())));
  }

  private static Optional<Action> notPermitted(
      DesiredState desired, Observation seen, ObservedClaim claim) {
    String difference = difference(desired, seen, claim);
    if (desired.safetyMode() != SafetyMode.SAFE) {
      return Optional.of(
          refused(difference + ", and a move requires safetyMode: safe; revert the change"));
    }
    return desired.volumes().replace()
        ? Optional.empty()
        : Optional.of(
            refused(
                difference
                    + ": set spec.replaceVolumes: true to replace the members one at a time, or"
                    + " correct or remove spec.storageClassName"));
  }

  private static Optional<Action> tooFewVoters(Situation situation) {
    int voters = situation.configuration().voters().size();
    return voters >= FEWEST_VOTERS
        ? Optional.empty()
        : Optional.of(
            refused(
                "a move of storage needs %d voters to keep a majority, and the cluster has %d: scale to %d first"
                    .formatted(FEWEST_VOTERS, voters, FEWEST_VOTERS)));
  }

  private static Optional<Action> unhealthyVoters(Situation situation) {
    List<MemberId> unhealthy =
        situation.configuration().voters().stream()
            .filter(voter -> !situation.isHealthy(voter))
            .toList();
    return unhealthy.isEmpty()
        ? Optional.empty()
        : Optional.of(
            waiting(
                "the move of storage continues when these members are healthy: "
                    + Situation.names(unhealthy)));
  }

  private static Optional<Action> dataDoesNotFit(Situation situation, List<ObservedClaim> due) {
    long size = situation.desired().storageBytes();
    Optional<Long> data = situation.leader().stateBytes();
    if (data.isEmpty()) {
      return due.stream().allMatch(claim -> claim.bytes() <= size)
          ? Optional.empty()
          : Optional.of(
              refused(
                  "the members do not report the size of their data: upgrade spec.image before you"
                      + " lower spec.storageSize"));
    }
    long needed = Math.max(SMALLEST_VOLUME, (long) (data.get() * VOLUME_PER_DATA));
    // Rounded up, so that the message does not change with every write.
    long step = Long.highestOneBit(needed) / 8;
    return needed <= size
        ? Optional.empty()
        : Optional.of(
            refused(
                "the data does not fit on %s: set spec.storageSize to at least %s"
                    .formatted(
                        VolumeRequest.quantity(size),
                        VolumeRequest.quantity(Math.ceilDiv(needed, step) * step))));
  }

  private static Action replaceOne(
      Situation situation, VolumeApproval approval, List<ObservedClaim> due) {
    DesiredState desired = situation.desired();
    Observation seen = situation.seen();
    for (ObservedClaim claim : due) {
      if (!approval.claimUids().contains(claim.uid())) {
        return refused(
            ("%s, and the move has not planned to replace it: put the claim's values into the spec,"
                    + " or remove the annotation %s to move again")
                .formatted(difference(desired, seen, claim), Annotations.APPROVED_VOLUMES));
      }
    }
    if (!seen.storage().template().equals(Optional.of(desired.volume()))) {
      return waiting("the StatefulSet is being recreated with the new claim template");
    }
    if (seen.storage().probe().isPresent()) {
      return waiting("the probe is being deleted, because a member may need its capacity");
    }
    MemberId leader = situation.leader().member().id();
    Predicate<ObservedClaim> leads = it -> desired.names().pod(it.ordinal()).equals(leader.name());
    ObservedClaim claim = due.stream().filter(leads.negate()).findFirst().orElseGet(due::getFirst);
    return drain(situation)
        .or(() -> ChangePreconditions.tooEarly(situation))
        .or(() ->
            leads.test(claim) ? MemberReplacement.handOver(situation, leader) : Optional.empty())
        .orElseGet(() -> discardClaim(situation, claim));
  }

  /**
   * Holds the move during a drain, which may evict a second voter or leave no place for the
   * successor.
   */
  private static Optional<Action> drain(Situation situation) {
    return situation.configuration().voters().stream()
        .filter(voter -> !situation.staysInPlace(voter))
        .findFirst()
        .map(voter ->
            waiting(
                "the move of storage continues when %s is on a ready, uncordoned Kubernetes node"
                    .formatted(voter.name())));
  }

  private static Action discardClaim(Situation situation, ObservedClaim claim) {
    String why = "its member moves to a volume with " + situation.desired().volume().text();
    return ClaimMaintenance.discardClaim(situation, claim, why)
        .orElseGet(() ->
            refused(
                ("retainStorage is true, but the operator cannot read the PersistentVolume of"
                        + " claim %s: set that volume's reclaim policy to Retain and delete the"
                        + " claim yourself, or set retainStorage: false")
                    .formatted(claim.name())));
  }

  /**
   * Ends the move once all voters are healthy, because the last successor has its claim before it
   * has the data.
   */
  private static Optional<Action> end(Situation situation) {
    return situation
        .desired()
        .volumes()
        .approval()
        .filter(approval -> !approval.claimUids().isEmpty())
        .map(it -> new VolumeApproval(it.request(), it.probedGeneration(), List.of()))
        .map(ended ->
            unhealthyVoters(situation)
                .orElseGet(() ->
                    VolumeProof.write(
                        ended,
                        ProgressReason.STORAGE_MOVED,
                        "the volumes of all voters match the spec")));
  }

  private static String difference(DesiredState desired, Observation seen, ObservedClaim claim) {
    return "claim %s has %s, but the spec requests %s"
        .formatted(
            claim.name(),
            seen.storage().requestOf(claim).orElseThrow().text(),
            desired.volume().text());
  }

  static Action waiting(String text) {
    return Action.Hold.atRest(HoldReason.MOVING_STORAGE, text);
  }

  static Action refused(String text) {
    return Action.Hold.atRest(HoldReason.STORAGE_MOVE_REFUSED, text);
  }
}
