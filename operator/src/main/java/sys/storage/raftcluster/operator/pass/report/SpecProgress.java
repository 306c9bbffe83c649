package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedReplica;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Planner;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/**
 * Decides whether a cluster's spec is in effect. The planner must have nothing left to do, but that
 * is not enough: it also rests while Kubernetes, the members or the backup controller still work.
 */
final class SpecProgress {
  private SpecProgress() {}

  static SpecState of(ReportInputs it) {
    Action next =
        it.desired().paused() ? Planner.unpaused(it.desired(), it.seen(), it.now()) : it.action();
    return outage(it)
        .or(() -> Obstacles.first(it, next))
        .or(() -> planned(it, next))
        .or(() -> it.desired().replicas() == 0 ? surplusPods(it) : awaited(it))
        .orElseGet(() ->
            new SpecState.InEffect(
                it.action() instanceof Action.Hold hold
                    ? hold.reason().reported()
                    : ProgressReason.SETTLED,
                "the spec is in effect"));
  }

  private static Optional<SpecState> outage(ReportInputs it) {
    return Outage.of(it).map(Outage::blocked);
  }

  private static Optional<SpecState> planned(ReportInputs it, Action next) {
    boolean rests =
        switch (next) {
          case Action.Settled _ -> true;
          case Action.Hold hold -> hold.reason().isRest();
          // Upkeep may hide a later rule's action, so it cannot be the end of a change.
          case Action action -> isUpkeep(it, action) && holdsNow(it, WaitConditions.UP_TO_DATE);
        };
    if (rests) {
      return Optional.empty();
    }
    Verdict progress = Conditions.progressing(it);
    return Optional.of(new SpecState.UnderWay(progress.reason(), progress.text()));
  }

  /** Whether the action is one that a drain or an election causes too, with an unchanged spec. */
  static boolean isUpkeep(ReportInputs it, Action action) {
    return action instanceof Action.LimitDisruption
        || action instanceof Action.LabelPod
        || (action instanceof Action.SetRootPassword && isPasswordUnconfirmed(it))
        || (action instanceof Action.TransferLeader transfer && !transfer.partOfChange());
  }

  /**
   * Whether the leader has yet to confirm root's password. A new leader does not know which version
   * of the Secret root's password came from.
   */
  private static boolean isPasswordUnconfirmed(ReportInputs it) {
    return it.situation()
        .flatMap(situation -> situation.leader().auth())
        .filter(auth -> auth.enabled() && auth.rootPasswordVersion().isEmpty())
        .isPresent();
  }

  private static Optional<SpecState> awaited(ReportInputs it) {
    return template(it)
        .or(() -> PlannedRestart.of(it).map(SpecProgress::underWay))
        .or(() -> health(it))
        .or(() -> unfinishedPods(it))
        .or(() -> surplusPods(it))
        .or(() -> tls(it))
        .or(() -> standby(it))
        .or(() -> restore(it))
        .or(() -> backups(it));
  }

  private static Optional<SpecState> template(ReportInputs it) {
    return it.seen().workload().rollout().templatePending()
        ? Optional.of(waitingForPods("Kubernetes has not processed the changed StatefulSet yet"))
        : Optional.empty();
  }

  private static Optional<SpecState> health(ReportInputs it) {
    return HealthDiagnosis.impairment(it)
        .map(trouble -> new SpecState.UnderWay(trouble.reason(), trouble.text()));
  }

  private static Optional<SpecState> unfinishedPods(ReportInputs it) {
    long wanted = it.desired().replicas() + (long) it.desired().readReplicas();
    long finished =
        wantedPods(it).filter(pod -> pod.ready() && !pod.outdated() && !pod.terminating()).count();
    return finished < wanted
        ? Optional.of(
            waitingForPods("%d of %d pods are updated and ready".formatted(finished, wanted)))
        : Optional.empty();
  }

  private static Optional<SpecState> surplusPods(ReportInputs it) {
    return wantedPods(it).count() < it.seen().pods().size() + it.seen().readReplicas().size()
        ? Optional.of(waitingForPods("pods that the spec no longer asks for are stopping"))
        : Optional.empty();
  }

  /** The existing pods of the voters and read replicas that the spec asks for. */
  static Stream<ObservedPod> wantedPods(ReportInputs it) {
    int voters = it.desired().replicas();
    return Stream.concat(
        it.seen().pods().headMap(voters).values().stream(),
        it.seen().readReplicas().stream()
            .map(ObservedReplica::pod)
            .filter(pod -> voters > 0 && pod.ordinal() < it.desired().readReplicas()));
  }

  private static Optional<SpecState> tls(ReportInputs it) {
    return TlsCondition.of(it)
        .filter(verdict -> !verdict.reason().equals(TlsReason.TLS_REQUIRED))
        .map(SpecProgress::underWay);
  }

  private static Optional<SpecState> restore(ReportInputs it) {
    return it.desired().restores()
            && Conditions.find(it.before(), RaftClusterStatus.RESTORED).isEmpty()
        ? waitingForBackups("the operator has not checked the result of spec.restoreFrom yet")
        : Optional.empty();
  }

  private static Optional<SpecState> standby(ReportInputs it) {
    return StandbyReport.of(it)
        .condition()
        .filter(replicating -> !replicating.getStatus().equals("True"))
        .map(_ ->
            new SpecState.UnderWay(
                StandbyReason.WAITING_FOR_PRIMARY,
                "the cluster does not follow its primary: see the Replicating condition"));
  }

  /**
   * Returns what the backups still wait for. A backup need not exist yet, but the schedule must
   * have been checked.
   */
  private static Optional<SpecState> backups(ReportInputs it) {
    BackupSpec backup = it.cluster().getSpec().backup();
    if (!backup.destination().asked()) {
      return Optional.empty();
    }
    if (ofThisGeneration(it, RaftClusterStatus.BACKED_UP).isEmpty()) {
      return waitingForBackups("the operator has not checked spec.backup yet");
    }
    return backup.archive() && !holdsNow(it, RaftClusterStatus.LOG_ARCHIVED)
        ? waitingForBackups("the log is not being archived yet: see the LogArchived condition")
        : Optional.empty();
  }

  private static boolean holdsNow(ReportInputs it, String type) {
    return ofThisGeneration(it, type).filter(found -> found.getStatus().equals("True")).isPresent();
  }

  static Optional<Condition> ofThisGeneration(ReportInputs it, String type) {
    Long generation = it.cluster().getMetadata().getGeneration();
    return Conditions.find(it.before(), type)
        .filter(found -> Objects.equals(found.getObservedGeneration(), generation));
  }

  private static Optional<SpecState> waitingForBackups(String text) {
    return Optional.of(new SpecState.UnderWay(ProgressReason.WAITING_FOR_BACKUPS, text));
  }

  private static SpecState waitingForPods(String text) {
    return new SpecState.UnderWay(ProgressReason.WAITING_FOR_PODS, text);
  }

  private static SpecState underWay(Verdict verdict) {
    return new SpecState.UnderWay(verdict.reason(), verdict.text());
  }
}
