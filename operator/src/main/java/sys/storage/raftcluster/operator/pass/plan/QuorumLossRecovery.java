package sys.storage.raftcluster.operator.pass.plan;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Recovers from the permanent loss of a majority. One member, the survivor, becomes the only voter
 * of a new cluster, which then grows again. Acknowledged writes that the survivor lacks are lost.
 * Recovery therefore runs only on a user's request, and never while a majority answers.
 *
 * <p>The request is a {@link Command}. The steps are:
 *
 * <ol>
 *   <li>Note which disk the survivor has and which claims to delete later.
 *   <li>Route clients only to the survivor ({@link FormerMembers}).
 *   <li>Tell the survivor to create the new cluster.
 *   <li>Write the new cluster id into the status.
 *   <li>Once the new cluster has a leader, delete those claims, but not their volumes ({@link
 *       LastCopyGuard}).
 *   <li>Once the new cluster has all its voters, finish the command.
 * </ol>
 *
 * <p>The new cluster id is derived from the request, so each step can be repeated.
 */
public final class QuorumLossRecovery {

  private static final String RETAINED =
      "retainStorage is true, so delete the claims and pods of the other members yourself once the new cluster has a leader";

  private QuorumLossRecovery() {}

  /**
   * Returns the next recovery step while there is no leader. Returns empty if no recovery is
   * requested, or if the new cluster already exists and only has to elect its leader.
   */
  static Optional<Action> leaderless(DesiredState desired, Observation seen) {
    return next(desired, seen, request -> leaderless(desired, seen, request));
  }

  private static Command command(DesiredState desired) {
    return desired.requests().forceNewCluster();
  }

  private static Optional<Action> next(
      DesiredState desired, Observation seen, Function<RecoveryRequest, Optional<Action>> rule) {
    Command command = command(desired);
    if (command.current().isEmpty()) {
      return command.forget().or(() -> expired(command, seen));
    }
    String text = command.current().orElseThrow();
    return RecoveryRequest.parse(text)
        .map(request ->
            rule.apply(request)
                .map(step -> isWithdrawn(desired, seen, request, step) ? command.withdraw() : step))
        .orElseGet(() -> Optional.of(nonsense(text)));
  }

  /** Explains why a request that still names this cluster has no effect. */
  private static Optional<Action> expired(Command command, Observation seen) {
    return command
        .request()
        .flatMap(RecoveryRequest::parse)
        .filter(request -> seen.recorded().clusterId().equals(Optional.of(request.clusterId())))
        .flatMap(_ ->
            refused(
                "the request has expired, because the cluster had a leader after it was made: remove the annotation from the manifest, and add it again only if the majority is lost for good"));
  }

  /**
   * A recovery goes on without its request, which a sync may have removed. It ends only if it has
   * to wait, and the survivor cannot be restarting as a new cluster.
   */
  private static boolean isWithdrawn(
      DesiredState desired, Observation seen, RecoveryRequest request, Action step) {
    boolean mayBeRestarting =
        desired.requests().servingMember().equals(Optional.of(request.member()))
            && node(desired, seen, request).isEmpty();
    return step instanceof Action.Hold && command(desired).pending().isEmpty() && !mayBeRestarting;
  }

  private static Optional<Action> leaderless(
      DesiredState desired, Observation seen, RecoveryRequest request) {
    if (seen.recorded().clusterId().filter(id -> hasFounded(seen, request, id)).isPresent()) {
      return Optional.empty();
    }
    Optional<UUID> founded = newClusterId(request);
    if (founded.isPresent()) {
      if (seen.recorded().clusterId().equals(founded)) {
        return Optional.empty();
      }
      if (node(desired, seen, request).filter(it -> it.clusterId().equals(founded)).isPresent()) {
        return Optional.of(new Action.RecordClusterId(founded));
      }
    }
    return Optional.of(
        objection(desired, seen, request)
            .or(() -> survivorObjection(desired, seen, request))
            .orElseGet(() -> proceed(desired, seen, request)));
  }

  /**
   * Whether the request has already been carried out, although it looks new because it names no
   * disk. Earlier releases kept no note of a request in a manifest.
   */
  private static boolean hasFounded(Observation seen, RecoveryRequest request, UUID clusterId) {
    return request.binding().isEmpty()
        && seen.active()
            .map(NodeStatus::member)
            .filter(member -> member.name().equals(request.member()))
            .map(member -> member.id().incarnation())
            .map(incarnation -> RecoveryRequest.newClusterId(request.clusterId(), incarnation))
            .anyMatch(clusterId::equals);
  }

  private static Action proceed(DesiredState desired, Observation seen, RecoveryRequest request) {
    NodeStatus survivor = node(desired, seen, request).orElseThrow();
    MemberId id = survivor.member().id();
    if (request.binding().isEmpty()) {
      var binding =
          new RecoveryRequest.Binding(
              id.incarnation(),
              survivor.lastTerm(),
              survivor.lastIndex(),
              claimsOfOthers(desired, seen, request));
      return command(desired)
          .begin(
              request.boundTo(binding),
              ProgressReason.RECOVERY_BEGINS,
              "create a new cluster from %s; %s"
                  .formatted(
                      end(survivor),
                      desired.retainStorage()
                          ? RETAINED
                          : "the other members get new volumes afterwards, and their old ones are kept"));
    }
    Optional<Action> exclusion =
        FormerMembers.exclude(desired, seen, id.name()).or(() -> serviceNotWritten(desired, seen));
    if (exclusion.isPresent()) {
      return exclusion.get();
    }
    return new Action.ForceNewCluster(
        new Action.Addressee(
            id.name(),
            seen.podOf(id).flatMap(ObservedPod::address).orElse(""),
            request.clusterId(),
            survivor.configuration().index()),
        newClusterId(request).orElseThrow(),
        end(survivor));
  }

  private static String end(NodeStatus node) {
    return "%s, whose log ends at index %d of term %d"
        .formatted(node.member().name(), node.lastIndex(), node.lastTerm());
  }

  private static SortedSet<String> claimsOfOthers(
      DesiredState desired, Observation seen, RecoveryRequest request) {
    int own = desired.names().ordinal(request.member()).orElseThrow();
    return desired.retainStorage()
        ? new TreeSet<>()
        : seen.claims().headMap(seen.workload().replicas().orElse(0)).values().stream()
            .filter(claim -> claim.ordinal() != own)
            .map(ObservedClaim::uid)
            .collect(Collectors.toCollection(TreeSet::new));
  }

  // ---- Reasons to refuse ----------------------------------------------------------------------

  private static Optional<Action> objection(
      DesiredState desired, Observation seen, RecoveryRequest request) {
    if (desired.safetyMode() != SafetyMode.SAFE) {
      return refused("recovery requires safetyMode: safe; remove the annotation");
    }
    Optional<UUID> meant = CopiedVolumes.clusterId(seen).or(() -> seen.recorded().clusterId());
    if (!meant.equals(Optional.of(request.clusterId()))) {
      return refused(
          ("the annotation names Raft cluster %s, but status.clusterId is %s: make sure that you"
                  + " annotated the right cluster")
              .formatted(request.clusterId(), meant.map(UUID::toString).orElse("none")));
    }
    if (request.binding().isEmpty() && CopiedVolumes.wouldFollowPrimary(desired, seen)) {
      return refused(CopiedVolumes.REMOVE_PRIMARY);
    }
    return majority(seen, request.clusterId())
        .flatMap(alive ->
            refused(
                ("a majority of the voters is reachable (%s) and can elect a leader without"
                        + " recovery: remove the annotation, and check what prevents the"
                        + " election")
                    .formatted(alive)))
        .or(() -> outOfReach(seen, request))
        .or(() -> otherThatWentOn(seen, request));
  }

  private static Optional<Action> serviceNotWritten(DesiredState desired, Observation seen) {
    return Optional.ofNullable(seen.workload().givenUp().get(ManagedObject.CLIENT_SERVICE))
        .flatMap(pause ->
            refused(
                "Service %s must exclude the former members first, but the operator cannot change it (%s): stop whatever refuses or reverts the change; the operator retries every minute"
                    .formatted(desired.names().clientService(), pause.why())));
  }

  private static Optional<Action> survivorObjection(
      DesiredState desired, Observation seen, RecoveryRequest request) {
    Optional<NodeStatus> answer = node(desired, seen, request);
    if (answer.isEmpty()) {
      return request.binding().isPresent()
          ? Optional.of(
              Action.Hold.asBefore(
                  HoldReason.NO_LEADER,
                  "waiting for "
                      + request.member()
                      + ", the member chosen for recovery, to answer"))
          : refused(request.member() + " does not answer: choose a member that does");
    }
    NodeStatus survivor = answer.get();
    MemberId id = survivor.member().id();
    boolean fits =
        (survivor.state().equals(NodeStatus.ACTIVE) || survivor.state().equals(NodeStatus.COPY))
            && (survivor.clusterId().equals(Optional.of(request.clusterId()))
                || wentOn(survivor, request.clusterId()))
            && survivor.configuration().configuration().isVoter(id)
            && request
                .binding()
                .map(RecoveryRequest.Binding::incarnation)
                .filter(bound -> !bound.equals(id.incarnation()))
                .isEmpty();
    return fits
        ? Optional.empty()
        : refused(
            ("%s is not a voter of Raft cluster %s, or its disk was replaced: choose a voter that"
                    + " still has its data")
                .formatted(request.member(), request.clusterId()));
  }

  /**
   * Refuses if another member has already created a new cluster, because there would then be two.
   */
  private static Optional<Action> otherThatWentOn(Observation seen, RecoveryRequest request) {
    return seen.active()
        .filter(node -> wentOn(node, request.clusterId()))
        .map(node -> node.member().name())
        .filter(name -> !name.equals(request.member()))
        .findFirst()
        .flatMap(other ->
            refused(
                ("%1$s already started a new cluster because of an earlier request: repeat"
                        + " that request (%1$s/%2$s), or delete its pod and claim first")
                    .formatted(other, request.clusterId())));
  }

  /**
   * Returns the names of the reachable voters if they form a majority, in which case no recovery is
   * needed. The nodes may have different configurations, and a majority in any of them counts.
   */
  private static Optional<String> majority(Observation seen, UUID clusterId) {
    List<NodeStatus> active =
        seen.active().filter(node -> node.clusterId().equals(Optional.of(clusterId))).toList();
    SortedSet<MemberId> alive =
        active.stream()
            .map(node -> node.member().id())
            .collect(Collectors.toCollection(TreeSet::new));
    return active.stream()
        .map(node -> node.configuration().configuration())
        .filter(own -> QuorumArithmetic.holds(own, alive))
        .findFirst()
        .map(own -> alive.stream().filter(own::isVoter).map(MemberId::name).collect(joining(", ")));
  }

  /**
   * Refuses if another pod is ready but does not answer the operator. A pod is ready only while its
   * member has a leader, so the cluster still works and needs no recovery. This applies even to
   * pods that the survivor's configuration does not name, because that configuration may be
   * outdated.
   */
  private static Optional<Action> outOfReach(Observation seen, RecoveryRequest request) {
    return seen.pods().values().stream()
        .filter(pod -> pod.ready() && !pod.terminating() && seen.node(pod.ordinal()).isEmpty())
        .map(ObservedPod::name)
        .filter(name -> !name.equals(request.member()))
        .findFirst()
        .flatMap(ready ->
            refused(
                ("%s is ready, so it has a leader and only the operator cannot reach it:"
                        + " check the connection from the operator, or remove the annotation")
                    .formatted(ready)));
  }

  /**
   * Whether the node has already created a new cluster from the given one. The status may not show
   * this, because the annotation may have been removed before the new cluster id was recorded.
   */
  private static boolean wentOn(NodeStatus node, UUID clusterId) {
    UUID incarnation = node.member().id().incarnation();
    return node.clusterId()
        .equals(Optional.of(RecoveryRequest.newClusterId(clusterId, incarnation)));
  }

  private static Optional<NodeStatus> node(
      DesiredState desired, Observation seen, RecoveryRequest request) {
    var ordinal = desired.names().ordinal(request.member());
    return ordinal.isPresent() ? seen.node(ordinal.getAsInt()) : Optional.empty();
  }

  private static Optional<UUID> newClusterId(RecoveryRequest request) {
    return request
        .binding()
        .map(binding -> RecoveryRequest.newClusterId(request.clusterId(), binding.incarnation()));
  }

  // ---- When there is a leader again -----------------------------------------------------------

  /**
   * Handles an old majority that returns before the status has the new cluster id. If the survivor
   * has created the new cluster, the recovery continues, because the Service's clients may already
   * have written there.
   */
  static Optional<Action> overtaken(Situation situation) {
    AnnotationRequests requests = situation.desired().requests();
    return requests
        .forceNewCluster()
        .current()
        .flatMap(RecoveryRequest::parse)
        .filter(request -> request.clusterId().equals(situation.clusterId()))
        .filter(request -> requests.servingMember().equals(Optional.of(request.member())))
        .flatMap(request -> overtaken(situation, request));
  }

  private static Optional<Action> overtaken(Situation situation, RecoveryRequest request) {
    Optional<NodeStatus> survivor = node(situation.desired(), situation.seen(), request);
    if (survivor.isEmpty()) {
      return refused(
          "the old cluster has a leader again, but %1$s does not answer and may have created the new cluster: wait for %1$s, or remove the annotations %2$s and %3$s to route clients to the old cluster"
              .formatted(request.member(), Annotations.FORCE_NEW_CLUSTER, Annotations.RECOVERY));
    }
    return survivor
        .filter(node -> wentOn(node, request.clusterId()))
        .map(node -> new Action.RecordClusterId(node.clusterId()));
  }

  /** Deletes the former cluster's claims, and finishes the command once all voters are back. */
  static Optional<Action> led(Situation situation) {
    return next(situation.desired(), situation.seen(), request -> led(situation, request));
  }

  /**
   * Whether the request expires unused. A request that stays in a manifest must not lie in wait for
   * the next outage.
   */
  private static boolean expires(Situation situation, RecoveryRequest request) {
    return command(situation.desired()).declared()
        && !newClusterId(request).equals(Optional.of(situation.clusterId()));
  }

  private static Optional<Action> led(Situation situation, RecoveryRequest request) {
    if (expires(situation, request)) {
      return Optional.of(
          command(situation.desired())
              .finish(
                  ProgressReason.ORDER_WITHDRAWN,
                  "the cluster has a leader, so %s expires: remove it from the manifest"
                      .formatted(Annotations.FORCE_NEW_CLUSTER)));
    }
    if (hasFounded(situation.seen(), request, situation.clusterId())) {
      return Optional.empty();
    }
    if (!newClusterId(request).equals(Optional.of(situation.clusterId()))) {
      return refused(
          "%s is the leader, so the cluster needs no recovery: remove the annotation"
              .formatted(situation.leader().member().name()));
    }
    SortedSet<String> former =
        situation.desired().retainStorage()
            ? new TreeSet<>()
            : request.binding().orElseThrow().claimUids();
    boolean any = false;
    for (ObservedClaim claim : situation.seen().claims().values()) {
      if (former.contains(claim.uid())
          || (claim.terminating() && inTheWay(situation).contains(claim))) {
        any = true;
        Optional<Action> next =
            MemberReplacement.deleteClaimThenPod(
                situation, claim, "it belongs to the former cluster");
        if (next.isPresent()) {
          return next;
        }
      }
    }
    return any || !hasAllVoters(situation)
        ? Optional.empty()
        : Optional.of(
            command(situation.desired())
                .finish(ProgressReason.RECOVERED, recovered(situation, request)));
  }

  private static boolean hasAllVoters(Situation situation) {
    return situation.desiredOrdinals().stream().allMatch(MemberJoinState.Voting.class::isInstance);
  }

  private static String recovered(Situation situation, RecoveryRequest request) {
    return "the new cluster %s continues from the data of %s, and has the voters %s"
        .formatted(
            situation.clusterId(),
            request.member(),
            Situation.names(situation.configuration().voters()));
  }

  /** Asks the user to delete the retained claims that keep the new cluster from growing. */
  static Optional<Action> retained(Situation situation) {
    List<String> claims =
        inTheWay(situation).stream()
            .filter(claim -> !claim.terminating())
            .map(ObservedClaim::name)
            .toList();
    return loss(situation)
        .filter(_ -> situation.desired().retainStorage() && !claims.isEmpty())
        .map(loss ->
            Action.Hold.asBefore(
                HoldReason.FOREIGN_DATA,
                "%s. The former members get no client traffic, and retainStorage keeps their disks: delete the claims %s so that new members can join"
                    .formatted(loss, String.join(", ", claims))));
  }

  /** The former members' claims at the ordinals that the new cluster needs. */
  private static List<ObservedClaim> inTheWay(Situation situation) {
    List<Integer> blocked =
        situation.desiredOrdinals().stream()
            .filter(state ->
                state instanceof MemberJoinState.Absent || state instanceof MemberJoinState.Foreign)
            .map(MemberJoinState::ordinal)
            .toList();
    return FormerMembers.claims(situation)
        .filter(claim -> blocked.contains(claim.ordinal()))
        .toList();
  }

  /**
   * Returns a warning that the recovery may have lost writes. The warning is present from the
   * creation of the new cluster until it has all its voters.
   */
  public static Optional<String> loss(Situation situation) {
    return situation
        .desired()
        .requests()
        .forceNewCluster()
        .current()
        .flatMap(RecoveryRequest::parse)
        .filter(request -> newClusterId(request).equals(Optional.of(situation.clusterId())))
        .map(request -> {
          RecoveryRequest.Binding binding = request.binding().orElseThrow();
          return ("%s continues alone from index %d of term %d: any writes that Raft cluster %s"
                  + " acknowledged but this member did not receive are lost")
              .formatted(
                  request.member(), binding.lastIndex(), binding.lastTerm(), request.clusterId());
        });
  }

  private static Action nonsense(String text) {
    return refused(
            "'%s' is not of the form <member>/<status.clusterId>: correct or remove the annotation"
                .formatted(text))
        .orElseThrow();
  }

  private static Optional<Action> refused(String text) {
    return Optional.of(Action.Hold.asBefore(HoldReason.RECOVERY_REFUSED, text));
  }
}
