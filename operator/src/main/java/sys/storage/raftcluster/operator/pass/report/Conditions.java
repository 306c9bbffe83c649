package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.CopiedVolumes;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.plan.Situation;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;

/** Builds the conditions of the status, with one method for each condition. */
final class Conditions {

  static final String READY = "Ready";
  static final String DEGRADED = "Degraded";
  static final String SAFETY_MODE = "SafetyMode";
  static final String ENCRYPTED = "Encrypted";
  static final String VOLUMES_GROWN = "VolumesGrown";

  private static final Set<String> BACKUPS =
      Set.of(
          RaftClusterStatus.BACKED_UP,
          RaftClusterStatus.BACKUP_VERIFIED,
          RaftClusterStatus.LOG_ARCHIVED,
          RaftClusterStatus.RESTORED);

  /** What a condition says. */
  record Verdict(boolean holds, Reason reason, String text) {}

  private Conditions() {}

  static List<Condition> of(ReportInputs it, Phase phase) {
    return Stream.of(
            Stream.of(
                condition(it, READY, ready(it, phase)),
                condition(it, StatusReader.PROGRESSING, progressing(it)),
                condition(it, DEGRADED, degraded(it)),
                condition(it, SAFETY_MODE, safetyMode(it.desired().safetyMode())),
                FaultTolerance.condition(it),
                ClosedCondition.of(it)),
            it.waitConditions().of(SpecProgress.of(it)),
            TlsCondition.of(it).map(verdict -> condition(it, ENCRYPTED, verdict)).stream(),
            // A refused volume expansion also gets its own condition, because Degraded shows only
            // the worst problem, and later passes must still be able to read the refusal from the
            // status.
            HealthDiagnosis.growthRefused(it)
                .map(trouble -> new Verdict(false, trouble.reason(), trouble.text()))
                .map(verdict -> condition(it, VOLUMES_GROWN, verdict))
                .stream(),
            StandbyReport.of(it).condition().stream(),
            EtcdSwitchReport.switchable(it).stream(),
            SwitchoverConditions.promoted(it).stream(),
            SwitchoverConditions.diverged(it).stream(),
            // The backup controller owns these conditions, so they are kept unchanged.
            it.before().conditions().stream()
                .filter(old ->
                    old.getType().equals(RaftClusterStatus.RESTORED)
                        || it.cluster().getSpec().backup().destination().asked())
                .filter(old -> BACKUPS.contains(old.getType())))
        .flatMap(conditions -> conditions)
        .toList();
  }

  /** Ready means that the desired number of members vote and that all their pods serve. */
  private static Verdict ready(ReportInputs it, Phase phase) {
    return switch (phase) {
      case PENDING ->
          CopiedVolumes.description(it.desired(), it.seen())
              .map(text -> new Verdict(false, HealthReason.COPIED_DATA, text))
              .orElseGet(
                  () -> new Verdict(false, HealthReason.NOT_BORN, "no member has started yet"));
      case QUORUM_LOST -> Outage.forClients(it).as(false);
      case HIBERNATED ->
          new Verdict(
              false,
              HealthReason.HIBERNATED,
              it.desired().replicas() == 0
                  ? "spec.replicas is 0: no member is running"
                  : "the members are starting again");
      case RECONFIGURING ->
          plannedRestart(it)
              .orElseGet(() ->
                  new Verdict(
                      false, HealthReason.RECONFIGURING, "a membership change is in progress"));
      case DEGRADED ->
          it.situation()
              .map(situation -> unhealthy(it, situation))
              .orElseGet(() -> Outage.forClients(it).as(false));
      case READY -> {
        String census = it.situation().map(HealthDiagnosis::census).orElse("");
        boolean served = servingPods(it) == it.desired().replicas();
        yield new Verdict(
            served,
            served ? HealthReason.ALL_MEMBERS_READY : HealthReason.PODS_NOT_READY,
            served
                ? census
                : "%s; %d of %d pods are ready"
                    .formatted(census, servingPods(it), it.desired().replicas()));
      }
    };
  }

  /** Explains a degraded cluster. If every voter is active, names the other problem instead. */
  private static Verdict unhealthy(ReportInputs it, Situation situation) {
    String census = HealthDiagnosis.census(situation);
    return HealthDiagnosis.troubles(it)
        .filter(_ -> situation.live().containsAll(situation.configuration().voters()))
        .map(trouble -> new Verdict(false, trouble.reason(), census + "; " + trouble.text()))
        .orElseGet(() -> new Verdict(false, HealthReason.MEMBERS_UNHEALTHY, census));
  }

  private static long servingPods(ReportInputs it) {
    return it.seen().pods().values().stream()
        .filter(pod -> pod.ordinal() < it.desired().replicas())
        .filter(pod -> pod.ready() && !pod.terminating())
        .count();
  }

  static Verdict progressing(ReportInputs it) {
    if (it.deferred()) {
      return new Verdict(
          true,
          ProgressReason.CHANGE_DEFERRED,
          "a membership change is in progress; scaling to %d replicas starts after it completes"
              .formatted(it.desired().replicas()));
    }
    Optional<Verdict> refused = refused(it);
    if (refused.isPresent()) {
      return refused.get();
    }
    Optional<Verdict> restart = PlannedRestart.of(it);
    return switch (it.action()) {
      case Action.Settled _ when restart.isPresent() -> restart.get();
      case Action.Hold hold when restart.isPresent() && hold.reason() == HoldReason.NO_LEADER ->
          restart.get();
      case Action.Settled _ ->
          new Verdict(
              false,
              ProgressReason.SETTLED,
              HealthDiagnosis.troubles(it).isEmpty()
                  ? "the cluster matches the spec"
                  : "the membership matches the spec, but there is a problem: see the Degraded"
                      + " condition");
      case Action.Hold(var reason, String text, var _) ->
          new Verdict(!reason.needsPerson() && !reason.isRest(), reason.reported(), text);
      case Action action ->
          new Verdict(
              true, ActionDescriptions.reason(action), ActionDescriptions.text(action) + again(it));
    };
  }

  /**
   * Returns the Progressing condition for a refused write, which does not count as progress. A
   * refused volume expansion sets the condition to false. Any other refusal that was already
   * reported leaves the condition as it was.
   */
  private static Optional<Verdict> refused(ReportInputs it) {
    if (it.outcome() instanceof Outcome.Failed(Reason reason, String why)
        && reason.equals(HealthReason.STORAGE_GROWTH_REFUSED)) {
      return Optional.of(new Verdict(false, reason, why));
    }
    return it.before().conditions().stream()
        .filter(_ -> HealthDiagnosis.isRefusedAgain(it))
        .filter(old -> old.getType().equals(StatusReader.PROGRESSING))
        .findFirst()
        .flatMap(old ->
            Reason.parse(old.getReason())
                .map(reason ->
                    new Verdict(old.getStatus().equals("True"), reason, old.getMessage())));
  }

  private static String again(ReportInputs it) {
    return it.outcome() instanceof Outcome.TryAgain(String why) ? " (not yet: " + why + ")" : "";
  }

  private static Verdict degraded(ReportInputs it) {
    return Outage.of(it)
        .filter(outage -> !outage.excused())
        .map(_ -> Outage.trouble(it))
        .or(() -> HealthDiagnosis.troubles(it))
        .map(trouble -> trouble.as(true))
        .or(() -> plannedRestart(it))
        .or(() ->
            HealthDiagnosis.tolerated(it)
                .map(text -> new Verdict(false, HealthReason.TOLERATED, text)))
        .or(() -> FaultTolerance.localVolumes(it))
        .orElseGet(() -> new Verdict(false, HealthReason.AS_EXPECTED, asExpected(it)));
  }

  private static Optional<Verdict> plannedRestart(ReportInputs it) {
    return PlannedRestart.of(it).map(work -> new Verdict(false, work.reason(), work.text()));
  }

  /** Crowded voters do not degrade a cluster, because a single Kubernetes node is a valid setup. */
  private static String asExpected(ReportInputs it) {
    return FaultTolerance.isCrowded(FaultTolerance.condition(it))
        ? "no member has a problem, but too many share one place: see the FaultTolerant condition"
        : "nothing is wrong";
  }

  private static Verdict safetyMode(SafetyMode mode) {
    return switch (mode) {
      case SAFE ->
          new Verdict(
              true, HealthReason.SAFE, "membership changes use learners and joint consensus");
      case UNSAFE_EARLY_VOTE ->
          new Verdict(
              false,
              HealthReason.UNSAFE_EARLY_VOTE,
              "the voter list is kept outside the log, and new members vote before they have the"
                  + " log: acknowledged writes can be lost; never store important data in this"
                  + " cluster");
      case UNSAFE_NO_JOINT ->
          new Verdict(
              false,
              HealthReason.UNSAFE_NO_JOINT,
              "voters change in one step, without a joint configuration: acknowledged writes can"
                  + " be lost; never store important data in this cluster");
      case UNSAFE_IDENTITY_REUSE ->
          new Verdict(
              false,
              HealthReason.UNSAFE_IDENTITY_REUSE,
              "a member that lost its disk keeps its identity with an empty disk: acknowledged"
                  + " writes can be lost; never store important data in this cluster");
    };
  }

  static Optional<Condition> find(RaftClusterStatus status, String type) {
    return status.conditions().stream().filter(it -> it.getType().equals(type)).findFirst();
  }

  static Condition condition(ReportInputs it, String type, Verdict verdict) {
    return condition(
        it, type, verdict.holds() ? "True" : "False", verdict.reason(), verdict.text());
  }

  static Condition unknown(ReportInputs it, String type, Reason reason, String text) {
    return condition(it, type, "Unknown", reason, text);
  }

  private static Condition condition(
      ReportInputs it, String type, String status, Reason reason, String text) {
    String since =
        it.before().conditions().stream()
            .filter(old -> old.getType().equals(type) && old.getStatus().equals(status))
            .map(Condition::getLastTransitionTime)
            .findFirst()
            .orElseGet(() -> it.now().truncatedTo(ChronoUnit.SECONDS).toString());
    return new ConditionBuilder()
        .withType(type)
        .withStatus(status)
        .withReason(reason.text())
        .withMessage(text)
        .withLastTransitionTime(since)
        .withObservedGeneration(it.cluster().getMetadata().getGeneration())
        .build();
  }
}
