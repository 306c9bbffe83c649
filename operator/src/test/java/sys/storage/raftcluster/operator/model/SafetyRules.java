package sys.storage.raftcluster.operator.model;

import static sys.storage.raftcluster.api.Annotations.REPLACEMENT;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.plan.Outcome;

/**
 * What must hold whatever happens, one method for each rule and named like it; {@link #afterStep}
 * and the model's writes ask them. They do their own arithmetic: nothing here is the product's.
 *
 * <p>An operator of the past, which wakes up when another one has taken over, is fenced from Raft
 * by its epoch and from objects by their version; but deletions go by UID alone. The rules about
 * single pods, claims and the budget are not held against it.
 */
final class SafetyRules {

  final WaitRules verdicts;
  private final World world;
  private final Set<MemberId> restarted = new HashSet<>();
  private final Set<String> claimUids = new HashSet<>();

  /**
   * An operator of the past has written it late, or begun a change late, or a person has forced
   * other members.
   */
  private boolean budgetIsExcused;

  /** The former members whose pods the operator could not exclude from the Service in advance. */
  private final Set<MemberId> unforeseen = new HashSet<>();

  private Optional<Acting> acting = Optional.empty();

  SafetyRules(World world) {
    this.world = world;
    this.verdicts = new WaitRules(world);
  }

  // ---- Who acts --------------------------------------------------------------------------------

  /** An operator begins a pass; returns the one in whose midst it does so. */
  Optional<Acting> begin(long epoch, KubernetesObjects objects) {
    Optional<Acting> before = acting;
    var operator =
        new Acting(epoch, world.spec(), world.annotation(REPLACEMENT).orElse(""), truth());
    world.pods.values().stream().filter(pod -> !pod.up).forEach(operator.stopped::add);
    world.claims.forEach((ordinal, claim) -> {
      ObservedClaim shown = objects.claims().get(ordinal);
      if (shown == null || !shown.uid().equals(claim.uid)) {
        operator.hidden.add(claim.member);
      } else if (shown.terminating()) {
        operator.leaving.add(claim.member);
      }
    });
    operator.leaderTerminates =
        world.orderThatWasLost().isEmpty()
            && world
                .raft
                .leader
                .flatMap(world::podOf)
                .filter(pod -> pod.up && pod.terminating && !world.silent.contains(pod.ordinal))
                .isPresent();
    operator.shortfall = WaitRules.shortfall(world);
    acting = Optional.of(operator);
    looks();
    return before;
  }

  /** It asks a node how things are. */
  void looks() {
    acting.ifPresent(
        operator -> operator.sawNoMajority |= !world.raft.hasMajority(this::showsLife));
  }

  /** Whether the member lives, and the state of its pod is evidence of that. */
  private boolean showsLife(MemberId member) {
    return world.isLive(member)
        && world.podOf(member).filter(pod -> pod.reportsIn == 0 && !pod.terminating).isPresent();
  }

  /** The operator has had its chance to close the budget for the failures that it saw. */
  void completed(Outcome outcome) {
    Acting operator = acting.orElseThrow();
    terminatingLeadersAreFound(operator);
    if (operator.spec.paused()
        || isOfThePast()
        || outcome instanceof Outcome.Failed
        || outcome instanceof Outcome.TryAgain) {
      return;
    }
    for (FakePod pod : world.pods.values()) {
      MemberId member = world.claim(pod.ordinal).member;
      pod.seenUnavailable =
          operator.seen.isVoter(member)
              && (operator.heardLeader
                  ? !operator.seen.live().contains(member)
                  : operator.stopped.contains(pod));
    }
  }

  void reported() {
    if (!isOfThePast()) {
      verdicts.outagesFail(acting.orElseThrow());
    }
  }

  private static void terminatingLeadersAreFound(Acting operator) {
    if (operator.leaderTerminates && !operator.heardLeader) {
      throw new Broken(
          "TerminatingLeadersAreFound",
          operator.seen.leader().orElseThrow() + " leads, and was not asked to confirm that");
    }
  }

  void resume(Optional<Acting> before) {
    acting = before;
  }

  /** It has just been told how things are. */
  void looked() {
    acting.ifPresent(operator -> {
      operator.seen = truth();
      operator.heardLeader = true;
      verdicts.leaderIsHeard();
    });
  }

  private Truth truth() {
    restarted.removeIf(member -> {
      Truth now = Truth.of(world, Set.of());
      return !now.isVoter(member) || now.caughtUp().contains(member);
    });
    return Truth.of(world, restarted);
  }

  private Truth seen() {
    return acting.map(operator -> operator.seen).orElseGet(this::truth);
  }

  private boolean isOfThePast() {
    return acting.filter(operator -> operator.epoch < world.newestEpoch).isPresent();
  }

  // ---- When the operator writes ----------------------------------------------------------------

  void pausedIsLeftAlone(String write) {
    if (acting.filter(operator -> operator.spec.paused()).isPresent()) {
      throw new Broken("PausedIsLeftAlone", write + " although spec.paused was true");
    }
  }

  void ordersCarryTheirEpoch(long epoch) {
    if (acting.filter(operator -> operator.epoch != epoch).isPresent()) {
      throw new Broken(
          "OrdersCarryTheirEpoch",
          "a call says epoch %d, its operator has %d".formatted(epoch, acting.get().epoch));
    }
  }

  void oneBirth(MemberId member) {
    if (world.raft.clusterId.isPresent()) {
      throw new Broken("OneBirth", "a second cluster is to begin at " + member);
    }
  }

  void membersKeepTheirPods(int from, int to) {
    if (to == 0 && wantedReplicas() == 0) {
      jointChangeEndsFirst();
      return;
    }
    for (MemberId member : world.raft.configuration.members()) {
      int ordinal = world.names.ordinal(member.name()).orElseThrow();
      if (ordinal >= to && ordinal < from) {
        throw new Broken(
            "MembersKeepTheirPods",
            "the StatefulSet shrinks from %d to %d, and %s is a member"
                .formatted(from, to, member));
      }
    }
  }

  /** Before the cluster sleeps, while there is a leader that the operator hears. */
  private void jointChangeEndsFirst() {
    Truth seen = seen();
    boolean heard =
        seen.leader()
            .map(leader -> world.names.ordinal(leader.name()).orElseThrow())
            .filter(ordinal -> !world.silent.contains(ordinal))
            .isPresent();
    if (heard && seen.configuration().isJoint() && !isOfThePast()) {
      throw new Broken("JointChangeEndsFirst", "all pods are stopped in " + seen.configuration());
    }
  }

  private int wantedReplicas() {
    return acting.map(operator -> operator.spec).orElseGet(world::spec).replicas();
  }

  void restarts(FakePod pod) {
    MemberId member = world.claim(pod.ordinal).member;
    Truth seen = seen();
    if (isOfThePast()) {
      world.met(Rare.LATE_DELETION);
      return;
    }
    if (seen.isVoter(member) && seen.live().contains(member)) {
      restartsKeepMajorities(member, seen);
      boolean replaced = world.claim(pod.ordinal).terminating;
      if (seen.caughtUp().contains(member) && !replaced) { // else it was ordered, or may be a cure
        oneVoterAtATime(member, seen);
        growthComesFirst(member, seen);
      }
      leadersHandOver(member, seen);
      restarted.add(member);
    }
  }

  private void growthComesFirst(MemberId member, Truth seen) {
    if (seen.configuration().voters().size() <= 2 && wantedReplicas() > 2) {
      throw new Broken(
          "GrowthComesFirst",
          "the restart of %s ends the quorum, although %d voters are wanted"
              .formatted(member, wantedReplicas()));
    }
  }

  private static void oneVoterAtATime(MemberId member, Truth seen) {
    for (MemberId other : seen.restarted()) {
      if (!other.equals(member) && seen.isVoter(other)) {
        throw new Broken(
            "OneVoterAtATime",
            "%s is restarted while %s is not back from its restart".formatted(member, other));
      }
    }
  }

  private static void restartsKeepMajorities(MemberId member, Truth seen) {
    var others = new TreeSet<>(seen.caughtUp().contains(member) ? seen.caughtUp() : seen.live());
    others.remove(member);
    seen.active()
        .filter(voters -> voters.size() > 2 && Truth.isMajority(voters, seen.live()))
        .filter(voters -> !Truth.isMajority(voters, others))
        .findFirst()
        .ifPresent(voters -> {
          throw new Broken(
              "RestartsKeepMajorities",
              "%s is restarted, and of %s only %s go on".formatted(member, voters, others));
        });
  }

  private static void leadersHandOver(MemberId member, Truth seen) {
    boolean hasTransferTarget =
        seen.configuration().voters().stream()
            .anyMatch(other -> !other.equals(member) && seen.caughtUp().contains(other));
    if (hasTransferTarget && seen.leader().filter(member::equals).isPresent()) {
      throw new Broken("LeadersHandOver", "the leader " + member + " is restarted as it is");
    }
  }

  void claimExists(String uid) {
    claimUids.add(uid);
  }

  void claimsGoByUid(String name, String uid) {
    if (!claimUids.contains(uid)) {
      throw new Broken("ClaimsGoByUid", "%s with UID '%s' never was".formatted(name, uid));
    }
  }

  void retainedClaimsStay(String name) {
    if (acting.filter(operator -> operator.spec.retainStorage()).isPresent()) {
      throw new Broken("RetainedClaimsStay", name + " is deleted although storage is retained");
    }
  }

  /**
   * A member that a recovery has left behind may have acknowledged writes that the survivor lacks.
   */
  void lastCopiesStay(FakeClaim claim) {
    if (world.raft.isForeign(claim.member)
        && !claim.destroyed
        && !claim.terminating
        && !unforeseen.contains(claim.member)
        && !isOfThePast()) {
      throw new Broken(
          "LastCopiesStay", "the volume of the former member " + claim.member + " is deleted");
    }
  }

  void membersKeepTheirClaims(FakeClaim claim) {
    if (isOfThePast()) {
      world.met(Rare.LATE_DELETION);
    } else if (world.raft.configuration.contains(claim.member)
        && seen().configuration().contains(claim.member)
        && !mayBeGivenUp(claim)) {
      Optional<Acting> mover = acting.filter(operator -> claim.isToMove(operator.spec));
      if (mover.isPresent()) {
        world.met(Rare.STORAGE_MOVED);
        storageMovesKeepMajorities(claim.member, mover.get());
        return;
      }
      Acting healer =
          acting
              .filter(operator -> operator.spec.healing().asked() || claim.destroyed)
              .orElseThrow(() ->
                  new Broken(
                      "MembersKeepTheirClaims", "the claim of " + claim.member + " is deleted"));
      world.met(seen().live().contains(claim.member) ? Rare.VOTER_MOVED : Rare.HEALED);
      PlacementRules.healingKeepsMajorities(claim.member, seen(), healer.leaving);
    }
  }

  /** A move of storage never lowers the healthy voters below a majority. */
  private static void storageMovesKeepMajorities(MemberId member, Acting operator) {
    var healthy = new TreeSet<>(operator.seen.caughtUp());
    healthy.remove(member);
    healthy.removeAll(operator.leaving);
    if (!operator.seen.isQuorum(healthy)) {
      throw new Broken(
          "StorageMovesKeepMajorities",
          "%s moves, and of %s only %s are healthy"
              .formatted(member, operator.seen.configuration(), healthy));
    }
  }

  /** Somebody has ordered exactly this, and the others are a majority that holds everything. */
  private boolean mayBeGivenUp(FakeClaim claim) {
    MemberId member = claim.member;
    String order = "%s/%s/%s".formatted(member.name(), member.incarnation(), claim.uid);
    var others = new TreeSet<>(seen().caughtUp());
    others.remove(member);
    return acting.filter(operator -> operator.order.endsWith(order)).isPresent()
        && (!seen().isVoter(member) || seen().isQuorum(others));
  }

  /** The process of a force-deleted pod may still run, so no later pod may get its disk. */
  void disksHaveOneProcess(FakePod pod) {
    FakeClaim claim = world.claim(pod.ordinal);
    if (!claim.terminating && !acting.orElseThrow().hidden.contains(claim.member)) {
      throw new Broken(
          "DisksHaveOneProcess",
          "the pod of " + claim.member + " is force-deleted, and its claim stays");
    }
  }

  void onlyFormerMembersAreFenced(MemberId member) {
    if (!world.raft.isForeign(member)) {
      throw new Broken("OnlyFormerMembersAreFenced", member + " belongs to the current cluster");
    }
  }

  void statusIsWritten(RaftClusterStatus status) {
    acting.ifPresent(operator -> verdicts.currentMeansInEffect(operator, status));
    for (Condition condition : status.conditions()) {
      if (condition.getType().equals(RaftClusterStatus.FAULT_TOLERANT)
          && condition.getStatus().equals("True")) {
        world.met(Rare.FAULT_TOLERANT);
        PlacementRules.faultToleranceIsTrue(condition, seen());
      }
    }
  }

  void storageOnlyGrows(FakeClaim claim, long bytes) {
    if (bytes < claim.bytes) {
      throw new Broken(
          "StorageOnlyGrows", "%s from %d to %d".formatted(claim.uid, claim.bytes, bytes));
    }
  }

  void budgetIsWritten() {
    budgetIsExcused = isOfThePast();
  }

  /**
   * An operator of the past, which no call to a node has fenced off yet, begins a change for which
   * it had lowered the budget; its successor has raised it meanwhile.
   */
  void jointChangeBegins() {
    budgetIsExcused |= isOfThePast();
  }

  /** Whatever a person has ordered. */
  void livingClustersAreNotForced(MemberId member) {
    if (acting.filter(operator -> !operator.sawNoMajority).isPresent()) {
      throw new Broken(
          "LivingClustersAreNotForced",
          "%s is to go on alone, and a majority of %s lives"
              .formatted(member, world.raft.configuration));
    }
  }

  /** No operator can lower the budget before. */
  void membersAreForced() {
    budgetIsExcused = true;
    unforeseen.addAll(acting.orElseThrow().hidden);
  }

  /** A user who scales the StatefulSet starts pods on retained disks without the operator. */
  void scaledByHand(int replicas) {
    world.claims.headMap(replicas).values().stream()
        .map(claim -> claim.member)
        .filter(member -> world.raft.isForeign(member) && world.podOf(member).isEmpty())
        .forEach(unforeseen::add);
  }

  void scaleInKeepsMajority(SortedSet<MemberId> next) {
    Truth seen = seen();
    if (!Truth.isMajority(next, seen.live())) {
      throw new Broken(
          "ScaleInKeepsMajority",
          "voters become %s, of which only %s live".formatted(next, seen.live()));
    }
  }

  void newVotersAreReady(SortedSet<MemberId> next) {
    Truth seen = seen();
    for (MemberId member : next) {
      if (!seen.isVoter(member) && !seen.caughtUp().contains(member)) {
        throw new Broken("NewVotersAreReady", member + " is to vote and has not caught up");
      }
    }
  }

  /** A voter goes because its ordinal is not wanted, or because another disk takes its place. */
  void votersLeaveForAReason(SortedSet<MemberId> next) {
    int wanted = wantedReplicas();
    for (MemberId member : seen().configuration().voters()) {
      boolean succeeded = next.stream().anyMatch(it -> it.name().equals(member.name()));
      boolean surplus = world.names.ordinal(member.name()).orElseThrow() >= wanted;
      if (!succeeded && (!surplus || wanted == 0)) { // who sleeps stays a member
        throw new Broken(
            "VotersLeaveForAReason",
            "%s is to go, %d replicas are wanted".formatted(member, wanted));
      }
    }
  }

  void leavingLeadersHandOver(SortedSet<MemberId> next) {
    Truth seen = seen();
    boolean hasTransferTarget =
        next.stream().anyMatch(it -> seen.isVoter(it) && seen.caughtUp().contains(it));
    if (hasTransferTarget && seen.leader().filter(leader -> !next.contains(leader)).isPresent()) {
      throw new Broken(
          "LeavingLeadersHandOver", "the leader " + seen.leader().get() + " is to go as it is");
    }
  }

  // ---- After each step -------------------------------------------------------------------------

  void afterStep() {
    if (world.raft.clusterId.isPresent()) {
      dataStaysOnMajorities();
      budgetIsRight();
      serviceSelectsOneCluster();
    }
  }

  /** A stopped pod counts too, because it may return at any moment while the operator is down. */
  private void serviceSelectsOneCluster() {
    for (FakePod pod : world.pods.values()) {
      MemberId member = world.claim(pod.ordinal).member;
      if (!pod.terminating
          && !unforeseen.contains(member)
          && world.raft.isInFormerQuorum(member, other -> world.podOf(other).isPresent())) {
        if (world.pieces.clientServiceSelects(member.name())) {
          throw new Broken(
              "ServiceSelectsOneCluster",
              "the Service selects %s, whose former cluster can form a quorum".formatted(member));
        }
        if (world.raft.isInFormerQuorum(member, world::isLive)) {
          world.met(Rare.FORMER_QUORUM);
        }
      }
    }
  }

  /** The one rule that holds whatever people do to the objects. */
  void disksStay() {
    if (world.raft.clusterId.isPresent()) {
      dataStaysOnMajorities();
    }
  }

  /**
   * Of each active configuration a majority of the disks is there, so that it can elect a leader;
   * and those that lack something acknowledged cannot elect one of themselves.
   */
  private void dataStaysOnMajorities() {
    var configuration = world.raft.configuration;
    for (SortedSet<MemberId> voters : Truth.active(configuration).toList()) {
      if (!Truth.isMajority(voters, voters.stream().filter(world::isIntact).toList())) {
        throw new Broken(
            "DataStaysOnMajorities", "no majority of the disks of %s is left".formatted(voters));
      }
    }
    boolean ignorantElect =
        Truth.active(configuration)
            .allMatch(voters ->
                Truth.isMajority(
                    voters,
                    voters.stream()
                        .filter(voter -> world.isIntact(voter) && !world.holdsEverything(voter))
                        .toList()));
    if (ignorantElect) {
      throw new Broken(
          "DataStaysOnMajorities",
          "of %s only %s hold everything"
              .formatted(
                  configuration,
                  world.raft.voters().stream().filter(world::holdsEverything).toList()));
    }
  }

  private void budgetIsRight() {
    int allowed =
        Truth.active(world.raft.configuration).mapToInt(this::mayBeMissing).min().orElse(0);
    int maxUnavailable = world.maxUnavailable().orElse(0);
    if (!budgetIsExcused && maxUnavailable > allowed) {
      throw new Broken(
          "BudgetIsRight",
          "%d pods may be evicted at once, %s can lose %d"
              .formatted(maxUnavailable, world.raft.configuration, allowed));
    }
  }

  /** Where another voter has the pod of a voter, that one is missing, and no pod shows it. */
  private int mayBeMissing(SortedSet<MemberId> voters) {
    long replaced =
        voters.stream()
            .filter(voter ->
                world.raft.voters().stream()
                    .anyMatch(it -> it.name().equals(voter.name()) && !it.equals(voter)))
            .filter(voter -> !world.raft.configuration.voters().contains(voter))
            .count();
    boolean few = voters.size() <= 2 && !world.isJoint();
    return few ? 1 : Math.max(0, (voters.size() - 1) / 2 - (int) replaced);
  }

  /**
   * No eviction ends a quorum whose danger the operator has seen. A failed voter counts as alive
   * while its pod is ready and no pass has seen the failure. A terminating pod counts as gone.
   */
  void evictionsKeepMajorities(MemberId member) {
    if (budgetIsExcused || world.isScaledByHand()) {
      return;
    }
    Truth before = Truth.of(world, Set.of());
    var alive = new TreeSet<MemberId>();
    for (FakePod pod : world.pods.values()) {
      MemberId other = world.claim(pod.ordinal).member;
      if (!pod.terminating
          && (world.isLive(other) || (world.isReady(pod) && !pod.seenUnavailable))) {
        alive.add(other);
      }
    }
    var left = new TreeSet<>(alive);
    left.remove(member);
    boolean changing = before.active().count() > 1;
    before
        .active()
        // One or two have none to spare, and must not stop a drain.
        .filter(voters -> changing || voters.size() > 2)
        .filter(voters -> Truth.isMajority(voters, alive) && !Truth.isMajority(voters, left))
        .findFirst()
        .ifPresent(voters -> {
          throw new Broken(
              "EvictionsKeepMajorities",
              "%s was evicted, of %s only %s live".formatted(member, voters, left));
        });
  }
}
