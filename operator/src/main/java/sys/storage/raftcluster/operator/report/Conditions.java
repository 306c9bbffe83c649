package sys.storage.raftcluster.operator.report;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.observe.StatusReader;
import sys.storage.raftcluster.operator.plan.Action;
import sys.storage.raftcluster.operator.plan.CopiedVolumes;
import sys.storage.raftcluster.operator.plan.HoldReason;
import sys.storage.raftcluster.operator.plan.Outcome;
import sys.storage.raftcluster.operator.plan.Situation;
import sys.storage.raftcluster.operator.reason.HealthReason;
import sys.storage.raftcluster.operator.reason.ProgressReason;
import sys.storage.raftcluster.operator.reason.Reason;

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
                condition(it, DEGRADED, degraded(it, phase)),
                condition(it, SAFETY_MODE, safetyMode(it.desired().safetyMode())),
                FaultTolerance.condition(it)),
            new WaitConditions(
                    it.before().conditions(), it.cluster().getMetadata().getGeneration(), it.now())
                .of(SpecProgress.of(it)),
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
                .filter(
                    old ->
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
      case QUORUM_LOST ->
          new Verdict(
              false,
              HealthReason.QUORUM_LOST,
              "a majority of the members does not answer, so nothing can be written"
                  + LostVolumes.withoutLeader(it)
                      .map(lost -> ": " + lost.text())
                      .orElseGet(
                          () ->
                              (silentPodsRun(it) ? " until it does" : ": bring their pods back")
                                  + lastResort(it)));
      case HIBERNATED ->
          new Verdict(
              false,
              HealthReason.HIBERNATED,
              it.desired().replicas() == 0
                  ? "spec.replicas is 0: no member is running"
                  : "the members are starting again");
      case RECONFIGURING ->
          plannedRestart(it)
              .orElseGet(
                  () ->
                      new Verdict(
                          false, HealthReason.RECONFIGURING, "a membership change is in progress"));
      case DEGRADED ->
          it.situation()
              .map(situation -> unhealthy(it, situation))
              .orElseGet(() -> new Verdict(false, HealthReason.NO_LEADER, noLeader(it)));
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
        .flatMap(
            old ->
                Reason.parse(old.getReason())
                    .map(
                        reason ->
                            new Verdict(old.getStatus().equals("True"), reason, old.getMessage())));
  }

  private static String again(ReportInputs it) {
    return it.outcome() instanceof Outcome.TryAgain(String why) ? " (not yet: " + why + ")" : "";
  }

  private static Verdict degraded(ReportInputs it, Phase phase) {
    Optional<HealthDiagnosis.Trouble> trouble = HealthDiagnosis.troubles(it);
    if (trouble.isPresent()) {
      return new Verdict(true, trouble.get().reason(), trouble.get().text());
    }
    return switch (phase) {
      case DEGRADED -> new Verdict(true, HealthReason.NO_LEADER, noLeader(it));
      case QUORUM_LOST -> new Verdict(true, HealthReason.QUORUM_LOST, quorumLost(it));
      case PENDING, READY, RECONFIGURING, HIBERNATED ->
          plannedRestart(it)
              .or(
                  () ->
                      HealthDiagnosis.tolerated(it)
                          .map(text -> new Verdict(false, HealthReason.TOLERATED, text)))
              .or(() -> FaultTolerance.localVolumes(it))
              .orElseGet(() -> new Verdict(false, HealthReason.AS_EXPECTED, asExpected(it)));
    };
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

  /** Explains a missing leader. There may be a leader that only the operator cannot reach. */
  private static String noLeader(ReportInputs it) {
    return it.seen()
        .answering()
        .filter(node -> node.state().equals(NodeStatus.ACTIVE) && node.leader().isPresent())
        .max(Comparator.comparingLong(NodeStatus::term))
        .flatMap(NodeStatus::leader)
        .map(Member::name)
        .filter(name -> !answers(it, name))
        .map(
            name ->
                ("the other members follow %s, which does not answer the operator: clients may"
                        + " still be served, but the operator can change nothing until that member"
                        + " answers")
                    .formatted(name))
        .orElse("a majority of the members is reachable and is electing a leader");
  }

  private static boolean answers(ReportInputs it, String name) {
    OptionalInt ordinal = it.desired().names().ordinal(name);
    return ordinal.isPresent() && it.seen().node(ordinal.getAsInt()).isPresent();
  }

  /**
   * Names the members that do not answer. The individual causes are left out, because they change
   * constantly and the Progressing condition already shows them.
   */
  private static String quorumLost(ReportInputs it) {
    String silent = silent(it).mapToObj(it.desired().names()::pod).collect(joining(", "));
    return silent.isEmpty()
        ? "all pods answer, but they do not include a majority of the members"
        : "no answer from %s; %s"
            .formatted(
                silent,
                silentPodsRun(it)
                    ? "their pods exist, and writes resume as soon as a majority answers"
                    : "bring their pods back");
  }

  private static IntStream silent(ReportInputs it) {
    return IntStream.range(0, it.desired().replicas())
        .filter(ordinal -> it.seen().node(ordinal).isEmpty());
  }

  /**
   * Whether every unresponsive member has a pod that is running or starting. If so, the user does
   * not need to intervene.
   */
  private static boolean silentPodsRun(ReportInputs it) {
    return silent(it)
        .mapToObj(ordinal -> Optional.ofNullable(it.seen().pods().get(ordinal)))
        .allMatch(pod -> pod.filter(found -> found.problem().isEmpty()).isPresent());
  }

  /**
   * Points to the recovery guide, and lists the last log entry of each answering member so that the
   * user can choose one to recover from. These numbers cause no repeated status writes, because the
   * logs do not grow without a leader.
   */
  private static String lastResort(ReportInputs it) {
    String ends =
        it.seen()
            .active()
            .map(
                node ->
                    "%s: term %d, index %d"
                        .formatted(node.member().name(), node.lastTerm(), node.lastIndex()))
            .collect(joining("; "));
    return ends.isEmpty()
        ? ""
        : "; if they are permanently lost, see docs/repair/lost-majority.md (last log entries: %s)"
            .formatted(ends);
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
