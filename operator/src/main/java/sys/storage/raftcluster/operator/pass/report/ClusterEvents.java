package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.plan.Situation;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;

/** Builds events: one for each step of a change, each notable action and each new problem. */
public final class ClusterEvents {

  private ClusterEvents() {}

  /**
   * Returns the events for an annotation that the operator wrote. These events are published
   * without a status update: writing the annotation changed the resource's version, so the status
   * can be written only in the next pass.
   */
  public static List<ClusterEvent> ofAnnotation(ReportInputs it) {
    return actionEvent(it).stream().toList();
  }

  /**
   * Whether a failure of this action was already reported. If so, retries are logged only at debug
   * level.
   */
  public static boolean isKnown(ReportInputs it) {
    return ((it.action() instanceof Action.Apply || it.action() instanceof Action.KeepCertificates)
            && HealthDiagnosis.wasRefused(it))
        || StandbyReport.repeatedFailure(it).isPresent();
  }

  /** Returns the events for the transition from the previous status to the new one. */
  public static List<ClusterEvent> of(ReportInputs it, RaftClusterStatus after) {
    var notices = new ArrayList<ClusterEvent>();
    step(it).ifPresent(notices::add);
    actionEvent(it).ifPresent(notices::add);
    degradedEvent(it.before(), after).ifPresent(notices::add);
    FaultTolerance.warning(it.before(), after).ifPresent(notices::add);
    TlsCondition.event(it.before(), after).ifPresent(notices::add);
    unsafe(it.before(), after).ifPresent(notices::add);
    violations(it.before(), after).forEach(notices::add);
    // Skip duplicates: when a cluster is fenced, the Degraded condition has already produced the
    // same event above.
    StandbyEvents.of(it.before(), after)
        .filter(notice -> !notices.contains(notice))
        // A cluster that is restored from a standby's backup has that role only for a moment.
        .filter(notice ->
            it.desired().standby() || !notice.reason().equals(StandbyReason.BECAME_STANDBY))
        .forEach(notices::add);
    return notices;
  }

  /**
   * Reports a step when it begins, before it is carried out. Repetitions are not reported. The step
   * AddLearner is left out here, because each added learner gets its own event afterwards.
   */
  private static Optional<ClusterEvent> step(ReportInputs it) {
    ReconfigStep step = it.step();
    return it.outcome() instanceof Outcome.Pending
            && step != ReconfigStep.NONE
            && step != ReconfigStep.ADD_LEARNER
            && step != it.before().currentReconfigStep()
        ? Reason.parse(step.text())
            .map(reason ->
                new ClusterEvent(severity(step), reason, ActionDescriptions.text(it.action())))
        : Optional.empty();
  }

  private static ClusterEvent.Severity severity(ReconfigStep step) {
    return switch (step) {
      case UNSAFE_PEERS, UNSAFE_CONFIGURATION -> ClusterEvent.Severity.WARNING;
      case NONE, ADD_LEARNER, CATCH_UP, LEADER_TRANSFER, ENTER_JOINT, COMMIT_NEW, LEAVE_JOINT ->
          ClusterEvent.Severity.NORMAL;
    };
  }

  /** Warns of an unsafe mode once, when the operator first sees the cluster. */
  private static Optional<ClusterEvent> unsafe(RaftClusterStatus before, RaftClusterStatus after) {
    return safetyMode(before).isPresent()
        ? Optional.empty()
        : safetyMode(after)
            .filter(condition -> condition.getStatus().equals("False"))
            .flatMap(ClusterEvent::warningOf);
  }

  private static Optional<Condition> safetyMode(RaftClusterStatus status) {
    return status.conditions().stream()
        .filter(condition -> condition.getType().equals(Conditions.SAFETY_MODE))
        .findFirst();
  }

  private static Stream<ClusterEvent> violations(
      RaftClusterStatus before, RaftClusterStatus after) {
    return after.violations().stream()
        .filter(violation -> !before.violations().contains(violation))
        .map(violation -> ClusterEvent.warning(HealthReason.VIOLATION, violation));
  }

  private static Optional<ClusterEvent> actionEvent(ReportInputs it) {
    if (!(it.outcome() instanceof Outcome.Done(boolean complete)) || !complete) {
      return Optional.empty();
    }
    return switch (it.action()) {
      case Action.Scale _,
          Action.DeleteClaim _,
          Action.ReleaseVolume _,
          Action.ForceDeletePod _,
          Action.DeletePod _,
          Action.Annotate _,
          Action.GrowClaim _,
          Action.Bootstrap _,
          Action.SetRootPassword _,
          Action.AddLearner _,
          Action.AddReadReplica _,
          Action.RemoveLearner _ ->
          Optional.of(
              ClusterEvent.normal(
                  ActionDescriptions.reason(it.action()), ActionDescriptions.text(it.action())));
      case Action.ForceNewCluster _, Action.Fence _ ->
          Optional.of(
              ClusterEvent.warning(
                  ActionDescriptions.reason(it.action()), ActionDescriptions.text(it.action())));
      case Action.KeepCertificates(TlsSecret _, TlsStage stage) ->
          stage == it.seen().workload().tls().stage()
              ? Optional.empty()
              : Optional.of(
                  ClusterEvent.normal(
                      ActionDescriptions.reason(it.action()),
                      ActionDescriptions.text(it.action())));
      case Action.LeaveJoint _ ->
          it.situation()
              .map(Situation::configuration)
              .map(configuration ->
                  ClusterEvent.normal(
                      ProgressReason.MEMBERS_CHANGED,
                      "the cluster now has %d voters".formatted(configuration.voters().size())));
      case Action.Settled _,
          Action.Hold _,
          Action.RecordClusterId _,
          Action.Restore _,
          Action.Apply _,
          Action.LimitDisruption _,
          Action.OwnClaim _,
          Action.ProbeVolume _,
          Action.DeleteProbe _,
          Action.LabelPod _,
          Action.CatchUp _,
          Action.TransferLeader _,
          Action.EnterJoint _,
          Action.CommitNew _,
          Action.StandbyCall _,
          Action.UnsafePeers _,
          Action.UnsafeConfiguration _ ->
          Optional.empty();
    };
  }

  private static Optional<ClusterEvent> degradedEvent(
      RaftClusterStatus before, RaftClusterStatus after) {
    return degraded(after)
        .filter(now ->
            degraded(before)
                .filter(old ->
                    old.getReason().equals(now.getReason())
                        && old.getMessage().equals(now.getMessage()))
                .isEmpty())
        .flatMap(ClusterEvent::warningOf);
  }

  private static Optional<Condition> degraded(RaftClusterStatus status) {
    return status.conditions().stream()
        .filter(condition -> condition.getType().equals(Conditions.DEGRADED))
        .filter(condition -> condition.getStatus().equals("True"))
        .findFirst();
  }
}
