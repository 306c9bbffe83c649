package sys.storage.raftcluster.operator.pass.report;

import static java.util.stream.Collectors.joining;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.ObservedReplica;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.RepairPause;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Authentication;
import sys.storage.raftcluster.operator.pass.plan.ClaimMaintenance;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.plan.QuorumLossRecovery;
import sys.storage.raftcluster.operator.pass.plan.Situation;
import sys.storage.raftcluster.operator.pass.plan.StrandedMember;
import sys.storage.raftcluster.operator.pass.reason.AuthReason;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Finds the cluster's problems. Only the most severe problem is reported, and an {@link Outage}
 * comes before all of these.
 */
final class HealthDiagnosis {

  /**
   * A problem of the cluster.
   *
   * @param text a sentence that a person can act on
   */
  record Trouble(Reason reason, String text) {
    Conditions.Verdict as(boolean holds) {
      return new Conditions.Verdict(holds, reason, text);
    }
  }

  private HealthDiagnosis() {}

  static Optional<Trouble> troubles(ReportInputs it) {
    return impairment(it)
        .or(() -> IgnoredFields.restore(it))
        .or(() -> auth(it))
        .or(() -> held(it))
        .or(() -> growthRefused(it))
        .or(() -> StandbyReport.trouble(it))
        .or(() -> limitsTooLow(it));
  }

  /**
   * Returns what keeps the operator from setting up authentication. This is no impairment, because
   * a running cluster goes on serving with its present users.
   */
  static Optional<Trouble> auth(ReportInputs it) {
    return it.situation()
        .flatMap(Authentication::obstacle)
        .map(hold -> new Trouble(hold.reason().reported(), hold.text()));
  }

  /** This is no impairment, because the member serves. */
  static Optional<Trouble> limitsTooLow(ReportInputs it) {
    return Stream.concat(
            it.seen().answering(),
            it.seen().readReplicas().stream()
                .flatMap(replica -> replica.node().asOptional().stream()))
        .flatMap(node -> node.limitProblem().map(why -> node.member().name() + ": " + why).stream())
        .findFirst()
        .map(text -> new Trouble(HealthReason.LIMITS_TOO_LOW, text));
  }

  /** Returns a problem that impairs the members, or soon may. Refused volume growth is excluded. */
  static Optional<Trouble> impairment(ReportInputs it) {
    return failed(it)
        // A refused update leaves the members as they are.
        .or(() -> held(it).filter(held -> !held.reason().equals(HealthReason.MEMORY_TOO_SMALL)))
        .filter(trouble -> !(trouble.reason() instanceof AuthReason))
        // The members go on serving from their present volumes.
        .filter(trouble -> !trouble.reason().equals(HealthReason.STORAGE_MOVE_REFUSED))
        .or(() -> namesTaken(it))
        .or(() -> repairsRefused(it))
        .or(() -> forced(it))
        .or(() -> it.situation().flatMap(situation -> stranded(it, situation)))
        .or(() -> LostVolumes.withoutLeader(it))
        .or(() -> pods(it))
        .or(() -> full(it))
        .or(() -> notCreated(it))
        .or(() -> silentVoters(it).filter(_ -> PlannedRestart.of(it).isEmpty()))
        .or(() -> certificateRefused(it));
  }

  /**
   * Reports a certificate that the operator refuses to give to the members. This is the least
   * severe impairment, because the members continue with their current certificate.
   */
  static Optional<Trouble> certificateRefused(ReportInputs it) {
    return it.seen()
        .workload()
        .tls()
        .refusal()
        .map(refusal -> new Trouble(refusal.reason(), refusal.text()));
  }

  /**
   * Reports a failed action. Two kinds of failure are reported elsewhere: a refused write of an
   * object by {@link #repairsRefused}, and a failed standby call, which does not impair the
   * members, by {@link StandbyReport#trouble}.
   */
  static Optional<Trouble> failed(ReportInputs it) {
    return it.outcome() instanceof Outcome.Failed(Reason reason, String why)
            && !reason.equals(HealthReason.STORAGE_GROWTH_REFUSED)
            && !(it.action() instanceof Action.StandbyCall)
            && !(it.action() instanceof Action.SetRootPassword)
            && refusedNow(it).isEmpty()
        ? Optional.of(new Trouble(reason, why))
        : Optional.empty();
  }

  /**
   * Reports that a claim cannot grow. The operator does not retry in every pass, so the report is
   * kept until the claims have grown or no longer need to grow.
   */
  static Optional<Trouble> growthRefused(ReportInputs it) {
    if (it.outcome() instanceof Outcome.Failed(Reason reason, String why)
        && reason.equals(HealthReason.STORAGE_GROWTH_REFUSED)) {
      return Optional.of(new Trouble(reason, why));
    }
    boolean small = !ClaimMaintenance.tooSmall(it.desired(), it.seen()).isEmpty();
    return it.before().conditions().stream()
        .filter(_ ->
            small
                && !(it.outcome() instanceof Outcome.Done
                    && it.action() instanceof Action.GrowClaim))
        .filter(HealthReason.STORAGE_GROWTH_REFUSED::matches)
        .findFirst()
        .map(condition -> new Trouble(HealthReason.STORAGE_GROWTH_REFUSED, condition.getMessage()));
  }

  /**
   * Reports that the operator is waiting for something that only a user can fix. Appends any pod
   * problem, because that problem may be the reason why a member is down.
   */
  static Optional<Trouble> held(ReportInputs it) {
    return it.action() instanceof Action.Hold(var reason, String text, var _)
            && reason.needsPerson()
        ? Optional.of(new Trouble(reason.reported(), withPodProblem(it, text)))
        : Optional.empty();
  }

  static Optional<Trouble> namesTaken(ReportInputs it) {
    return Optional.of(new TreeSet<>(it.seen().workload().taken().values()))
        .filter(taken -> !taken.isEmpty())
        .map(taken -> new Trouble(HealthReason.NAME_TAKEN, HoldReason.nameTaken(taken)));
  }

  /**
   * Reports an object that the API server refuses to change. If there are several, picks the first
   * in the order in which the operator writes them. The objects are retried in turn, so reporting
   * the latest refusal would make the message change all the time.
   */
  static Optional<Trouble> repairsRefused(ReportInputs it) {
    var refused = new HashMap<String, String>();
    ObservedWorkload workload = it.seen().workload();
    workload.tls().givenUp().forEach((key, why) -> put(refused, why, ActionDescriptions.kind(key)));
    workload.givenUp().forEach((key, why) -> put(refused, why, ActionDescriptions.kind(key)));
    refusedNow(it).ifPresent(now -> refused.put(now.getKey(), now.getValue()));
    return Stream.concat(
            Stream.of(TlsSecret.values()).map(ActionDescriptions::kind),
            Stream.of(ManagedObject.values()).map(ActionDescriptions::kind))
        .filter(refused::containsKey)
        .findFirst()
        .map(first ->
            new Trouble(
                HealthReason.REPAIR_REFUSED,
                ("the %s differs from its desired state, and the API server refuses to change"
                        + " it: %s")
                    .formatted(first, refused.get(first))));
  }

  private static void put(Map<String, String> refused, RepairPause repair, String object) {
    if (repair.refused()) {
      refused.put(object, repair.why());
    }
  }

  /** The object that could not be written in this pass, and why. */
  private static Optional<Map.Entry<String, String>> refusedNow(ReportInputs it) {
    return it.outcome() instanceof Outcome.Failed(var _, String why)
        ? switch (it.action()) {
          case Action.Apply(ManagedObject managedObject, int _, var _) ->
              Optional.of(Map.entry(ActionDescriptions.kind(managedObject), why));
          case Action.KeepCertificates(TlsSecret secret, TlsStage _) ->
              Optional.of(Map.entry(ActionDescriptions.kind(secret), why));
          case Action _ -> Optional.empty();
        }
        : Optional.empty();
  }

  /**
   * Whether the status already reports that this pass's write is refused, or that its standby call
   * fails.
   */
  static boolean isRefusedAgain(ReportInputs it) {
    return (refusedNow(it).isPresent() && wasRefused(it))
        || (StandbyReport.repeatedFailure(it).isPresent()
            && !(it.outcome() instanceof Outcome.Done));
  }

  /** Whether the status says that an object cannot be written. */
  static boolean wasRefused(ReportInputs it) {
    return it.before().conditions().stream().anyMatch(HealthReason.REPAIR_REFUSED::matches);
  }

  /** Reports what differs from the spec, but does not impair the voters. */
  static Optional<String> tolerated(ReportInputs it) {
    return reverted(it).or(() -> missingReadReplicas(it));
  }

  static Optional<String> reverted(ReportInputs it) {
    return it.seen().workload().givenUp().entrySet().stream()
        .filter(entry -> !entry.getValue().refused())
        .min(Map.Entry.comparingByKey())
        .map(entry ->
            "another writer keeps reverting the %s, so the operator leaves it as it is: %s"
                .formatted(ActionDescriptions.kind(entry.getKey()), entry.getValue().why()));
  }

  /** Missing read replicas are tolerated: they do not vote, and the others serve the reads. */
  private static Optional<String> missingReadReplicas(ReportInputs it) {
    int wanted = it.desired().replicas() == 0 ? 0 : it.desired().readReplicas();
    int ready = readyReadReplicas(it);
    return ready < wanted
        ? Optional.of("%d of %d read replicas are ready".formatted(ready, wanted))
        : Optional.empty();
  }

  static int readyReadReplicas(ReportInputs it) {
    return (int)
        it.seen().readReplicas().stream()
            .map(ObservedReplica::pod)
            .filter(pod -> pod.ready() && !pod.terminating())
            .count();
  }

  private static Optional<Trouble> forced(ReportInputs it) {
    return it.situation()
        .flatMap(QuorumLossRecovery::loss)
        .map(text -> new Trouble(HealthReason.NEW_CLUSTER_FORCED, withPodProblem(it, text)));
  }

  private static String withPodProblem(ReportInputs it, String text) {
    return pods(it).map(pod -> text + "; " + pod.text()).orElse(text);
  }

  private static Optional<Trouble> stranded(ReportInputs it, Situation situation) {
    return StrandedMember.first(situation)
        .map(member ->
            new Trouble(
                member.since().isEmpty() ? HealthReason.VOLUME_LOST : HealthReason.MEMBER_STRANDED,
                "%s: %s".formatted(member.cause(), Remedies.ofStranded(it, situation, member))));
  }

  private static Optional<Trouble> pods(ReportInputs it) {
    return it.seen().pods().values().stream()
        // A member exits once when it is fenced, which is not a failure.
        .filter(pod ->
            it.seen()
                .node(pod.ordinal())
                .filter(node -> node.state().equals(NodeStatus.FENCED))
                .isEmpty())
        .flatMap(pod -> pod.problem().map(problem -> Remedies.ofPod(it, pod, problem)).stream())
        .findFirst();
  }

  /**
   * Reports that the cluster has no room for new data. Only the leader's state counts, because all
   * writes go through the leader.
   */
  static Optional<Trouble> full(ReportInputs it) {
    return it.situation()
        .flatMap(situation -> situation.leader().full())
        .map(why -> new Trouble(HealthReason.FULL, "the cluster accepts no new data: " + why));
  }

  static Optional<Trouble> notCreated(ReportInputs it) {
    return it.seen()
        .workload()
        .notCreated()
        .map(why ->
            new Trouble(HealthReason.PODS_NOT_CREATED, "Kubernetes cannot create a pod: " + why));
  }

  private static Optional<Trouble> silentVoters(ReportInputs it) {
    return it.situation()
        .map(situation -> {
          var silent = new TreeSet<>(situation.configuration().voters());
          silent.removeAll(situation.live());
          return silent;
        })
        .filter(silent -> !silent.isEmpty())
        .map(silent ->
            new Trouble(
                HealthReason.MEMBERS_UNHEALTHY,
                "the leader gets no response from %s"
                    .formatted(silent.stream().map(MemberId::name).collect(joining(", ")))));
  }

  /** Describes for the user how many voters are active, and which member leads. */
  static String census(Situation situation) {
    var voters = situation.configuration().voters();
    long live = voters.stream().filter(situation.live()::contains).count();
    return "%d of %d voters are active, %s is the leader"
        .formatted(live, voters.size(), situation.leader().member().name());
  }
}
