package sys.storage.raftcluster.operator.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.plan.Action;
import sys.storage.raftcluster.operator.plan.Outcome;
import sys.storage.raftcluster.operator.plan.Situation;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;

/** Builds events: one for each step of a change, each notable action and each new problem. */
public final class Notices {

  private Notices() {}

  /**
   * Returns the events for an annotation that the operator wrote. That write changed the resource's
   * version, so the status is written only in the next pass.
   */
  public static List<Notice> ofAnnotation(Circumstances it) {
    return deed(it).stream().toList();
  }

  /** Whether a refusal of this write was already reported. The write is then retried silently. */
  public static boolean isKnown(Circumstances it) {
    return ((it.action() instanceof Action.Apply || it.action() instanceof Action.KeepCertificates)
            && Health.wasRefused(it))
        || Replication.repeatedFailure(it).isPresent();
  }

  /** Returns the events for the transition from the previous status to the new one. */
  public static List<Notice> of(Circumstances it, RaftClusterStatus after) {
    var notices = new ArrayList<Notice>();
    step(it).ifPresent(notices::add);
    deed(it).ifPresent(notices::add);
    trouble(it.before(), after).ifPresent(notices::add);
    unsafe(it.before(), after).ifPresent(notices::add);
    violations(it.before(), after).forEach(notices::add);
    // A fenced cluster is also reported as a new problem with the same text.
    StandbyNotices.of(it.before(), after)
        .filter(notice -> !notices.contains(notice))
        .forEach(notices::add);
    return notices;
  }

  /**
   * Reports a step when it begins, before it is carried out. Repetitions are not reported. Adding a
   * learner is reported as an action instead, once per learner.
   */
  private static Optional<Notice> step(Circumstances it) {
    ReconfigStep step = it.step();
    return it.outcome() instanceof Outcome.Pending
            && step != ReconfigStep.NONE
            && step != ReconfigStep.ADD_LEARNER
            && step != it.before().currentReconfigStep()
        ? Optional.of(new Notice(severity(step), step.text(), Descriptions.text(it.action())))
        : Optional.empty();
  }

  private static Notice.Severity severity(ReconfigStep step) {
    return switch (step) {
      case UNSAFE_PEERS, UNSAFE_CONFIGURATION -> Notice.Severity.WARNING;
      case NONE, ADD_LEARNER, CATCH_UP, LEADER_TRANSFER, ENTER_JOINT, COMMIT_NEW, LEAVE_JOINT ->
          Notice.Severity.NORMAL;
    };
  }

  /** Warns of an unsafe mode once, when the operator first sees the cluster. */
  private static Optional<Notice> unsafe(RaftClusterStatus before, RaftClusterStatus after) {
    return safetyMode(before).isPresent()
        ? Optional.empty()
        : safetyMode(after)
            .filter(condition -> condition.getStatus().equals("False"))
            .map(condition -> Notice.warning(condition.getReason(), condition.getMessage()));
  }

  private static Optional<Condition> safetyMode(RaftClusterStatus status) {
    return status.conditions().stream()
        .filter(condition -> condition.getType().equals(Conditions.SAFETY_MODE))
        .findFirst();
  }

  private static Stream<Notice> violations(RaftClusterStatus before, RaftClusterStatus after) {
    return after.violations().stream()
        .filter(violation -> !before.violations().contains(violation))
        .map(violation -> Notice.warning("Violation", violation));
  }

  private static Optional<Notice> deed(Circumstances it) {
    if (!(it.outcome() instanceof Outcome.Done(boolean complete)) || !complete) {
      return Optional.empty();
    }
    return switch (it.action()) {
      case Action.Scale _,
          Action.DeleteClaim _,
          Action.DeletePod _,
          Action.Annotate _,
          Action.GrowClaim _,
          Action.Bootstrap _,
          Action.AddLearner _,
          Action.AddReadReplica _,
          Action.RemoveLearner _ ->
          Optional.of(
              Notice.normal(Descriptions.reason(it.action()), Descriptions.text(it.action())));
      case Action.ForceNewCluster _ ->
          Optional.of(
              Notice.warning(Descriptions.reason(it.action()), Descriptions.text(it.action())));
      case Action.KeepCertificates(TlsSecret _, TlsStage stage) ->
          stage == it.seen().workload().tls().stage()
              ? Optional.empty()
              : Optional.of(
                  Notice.normal(Descriptions.reason(it.action()), Descriptions.text(it.action())));
      case Action.LeaveJoint _ ->
          it.situation()
              .map(Situation::configuration)
              .map(
                  configuration ->
                      Notice.normal(
                          "MembersChanged",
                          "the cluster now has %d voters"
                              .formatted(configuration.voters().size())));
      case Action.Settled _,
          Action.Hold _,
          Action.RecordClusterId _,
          Action.Restore _,
          Action.Apply _,
          Action.LimitDisruption _,
          Action.OwnClaim _,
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

  private static Optional<Notice> trouble(RaftClusterStatus before, RaftClusterStatus after) {
    return degraded(after)
        .filter(
            now ->
                degraded(before)
                    .filter(
                        old ->
                            old.getReason().equals(now.getReason())
                                && old.getMessage().equals(now.getMessage()))
                    .isEmpty())
        .map(now -> Notice.warning(now.getReason(), now.getMessage()));
  }

  private static Optional<Condition> degraded(RaftClusterStatus status) {
    return status.conditions().stream()
        .filter(condition -> condition.getType().equals(Conditions.DEGRADED))
        .filter(condition -> condition.getStatus().equals("True"))
        .findFirst();
  }
}
