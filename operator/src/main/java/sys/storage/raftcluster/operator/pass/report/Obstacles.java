package sys.storage.raftcluster.operator.pass.report;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.reason.AuthReason;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.pass.report.HealthDiagnosis.Trouble;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** Finds what keeps a cluster's spec from taking effect, and needs a person if it lasts. */
final class Obstacles {
  /**
   * How long a pod may fail. The kubelet makes three attempts to pull an image or start a container
   * in this time.
   */
  private static final Duration RETRIES = Duration.ofSeconds(30);

  /** How long to wait for another controller, such as cert-manager, to provide what is missing. */
  private static final Duration OTHER_CONTROLLERS = Duration.ofMinutes(2);

  /**
   * How long to wait for a provider to add a Kubernetes node or a volume. A Deployment waits as
   * long.
   */
  private static final Duration PROVIDER = Duration.ofMinutes(10);

  private Obstacles() {}

  /**
   * Returns the obstacle that deserves the least patience.
   *
   * @param next the planner's action if the cluster were not paused
   */
  static Optional<SpecState> first(ReportInputs it, Action next) {
    boolean starting = SpecProgress.wantedPods(it).anyMatch(pod -> isOnItsWay(it, pod));
    boolean changing = starting || isUpdating(it) || ungrownVolume(it).isPresent();
    return Stream.of(
            paused(it, next).stream().map(trouble -> blocked(trouble, false)),
            IgnoredFields.restore(it).stream().map(trouble -> blocked(trouble, false)),
            failingPods(it),
            refusals(it).map(trouble -> blocked(trouble, starting)),
            curable(it).map(trouble -> blocked(trouble, changing)),
            ungrownVolume(it).stream().map(trouble -> blocked(trouble, starting)))
        .flatMap(obstacles -> obstacles)
        .min(Comparator.comparing(SpecState.Blocked::patience))
        .map(SpecState.class::cast);
  }

  private static SpecState.Blocked blocked(Trouble trouble, boolean mayPass) {
    return new SpecState.Blocked(
        trouble.reason(), trouble.text(), patience(trouble.reason()), mayPass);
  }

  private static Duration patience(Reason reason) {
    return switch (reason) {
      case HealthReason.UNSCHEDULABLE,
          HealthReason.POD_NOT_STARTED,
          HealthReason.POD_STUCK,
          HealthReason.EVICTED,
          ProgressReason.VOLUME_GROWING,
          BackupReason.ARCHIVE_FAILS ->
          PROVIDER;
      case HealthReason.CONTAINER_CONFIG_ERROR,
          HealthReason.PODS_NOT_CREATED,
          HealthReason.REPAIR_REFUSED,
          HealthReason.FIELD_IGNORED,
          HealthReason.RESTORATION_FAILS,
          HealthReason.VOLUME_LOST,
          BackupReason.PODS_NOT_CREATED,
          TlsReason.CERTIFICATE_NOT_FOUND,
          AuthReason.ROOT_PASSWORD_UNUSABLE,
          StandbyReason.ACCESS_UNUSABLE ->
          OTHER_CONTROLLERS;
      case BackupReason.RESTORE_IGNORED, BackupReason.RESTORE_UNCONFIRMED -> Duration.ZERO;
      case Reason _ -> RETRIES;
    };
  }

  private static Optional<Trouble> paused(ReportInputs it, Action next) {
    boolean pending =
        switch (next) {
          case Action.Settled _ -> false;
          case Action.Hold hold -> hold.reason().needsPerson();
          case Action action -> !SpecProgress.isUpkeep(it, action);
        };
    return it.desired().paused()
            && (pending || it.seen().pods().values().stream().anyMatch(ObservedPod::outdated))
        ? Optional.of(
            new Trouble(
                ProgressReason.PAUSED,
                "the cluster differs from its spec, but spec.paused is true: set it to false"))
        : Optional.empty();
  }

  /**
   * Returns the problems of the wanted pods. The failure of an outdated pod says nothing about this
   * spec, which may be a rollback.
   */
  private static Stream<SpecState.Blocked> failingPods(ReportInputs it) {
    return SpecProgress.wantedPods(it)
        .filter(pod -> pod.terminating() || (!pod.outdated() && !isTemplateChanging(it)))
        .flatMap(pod -> pod.problem().map(problem -> ofPod(it, pod, problem)).stream());
  }

  private static SpecState.Blocked ofPod(ReportInputs it, ObservedPod pod, PodProblem problem) {
    boolean mayPass =
        switch (problem.kind()) {
          // A member that has exited once may need minutes to load its data again.
          case NODE_FAILS, OUT_OF_MEMORY, EVICTED -> pod.readiness() != Readiness.DOWN;
          case MADE_ELSEWHERE -> true;
          case IMAGE_PULL_FAILED, UNSCHEDULABLE, STUCK, NOT_STARTED, CONTAINER_CONFIG -> false;
        };
    return blocked(Remedies.ofPod(it, pod, problem), mayPass);
  }

  private static Stream<Trouble> refusals(ReportInputs it) {
    return Stream.of(
            HealthDiagnosis.certificateRefused(it).or(() -> HealthDiagnosis.held(it)),
            HealthDiagnosis.failed(it),
            HealthDiagnosis.auth(it),
            HealthDiagnosis.namesTaken(it),
            HealthDiagnosis.repairsRefused(it),
            HealthDiagnosis.growthRefused(it),
            HealthDiagnosis.notCreated(it),
            lostVolume(it),
            backup(it, RaftClusterStatus.BACKED_UP, BackupReason.SCHEDULE_REFUSED),
            backup(it, RaftClusterStatus.BACKUP_VERIFIED, BackupReason.DRILL_REFUSED))
        .flatMap(Optional::stream);
  }

  /** The problems that a rolling update or a larger volume may remove. */
  private static Stream<Trouble> curable(ReportInputs it) {
    return Stream.of(
            HealthDiagnosis.full(it),
            HealthDiagnosis.limitsTooLow(it),
            IgnoredFields.setting(it),
            StandbyReport.trouble(it).filter(_ -> it.desired().replicas() > 0),
            backup(
                it,
                RaftClusterStatus.LOG_ARCHIVED,
                BackupReason.ARCHIVE_FAILS,
                BackupReason.PODS_NOT_CREATED,
                BackupReason.NAME_TAKEN))
        .flatMap(Optional::stream);
  }

  /** Reports a lost volume that will not be healed, because healing is off. */
  private static Optional<Trouble> lostVolume(ReportInputs it) {
    return HealthDiagnosis.impairment(it)
        .filter(trouble -> trouble.reason().equals(HealthReason.VOLUME_LOST))
        .filter(_ -> it.desired().healAfter().isEmpty());
  }

  private static Optional<Trouble> backup(ReportInputs it, String type, BackupReason... reasons) {
    return SpecProgress.ofThisGeneration(it, type)
        .flatMap(found ->
            Stream.of(reasons)
                .filter(reason -> reason.matches(found))
                .findFirst()
                .map(reason -> new Trouble(reason, found.getMessage())));
  }

  private static Optional<Trouble> ungrownVolume(ReportInputs it) {
    long wanted = it.desired().storageBytes();
    Map<String, Long> capacities = it.seen().workload().rollout().capacities();
    return it.seen().claims().headMap(it.desired().replicas()).values().stream()
        .filter(claim -> claim.bytes() >= wanted)
        .map(ObservedClaim::name)
        .filter(claim -> capacities.getOrDefault(claim, wanted) < wanted)
        .findFirst()
        .map(claim ->
            new Trouble(
                ProgressReason.VOLUME_GROWING,
                "a volume has not grown to spec.storageSize yet; see kubectl describe pvc -n %s %s"
                    .formatted(it.cluster().getMetadata().getNamespace(), claim)));
  }

  private static boolean isOnItsWay(ReportInputs it, ObservedPod pod) {
    return pod.problem().isEmpty()
        && (pod.terminating()
            || ((pod.readiness() == Readiness.DOWN || pod.readiness() == Readiness.STARTING)
                && it.seen()
                    .answering()
                    .noneMatch(node -> node.member().name().equals(pod.name()))));
  }

  private static boolean isUpdating(ReportInputs it) {
    return isTemplateChanging(it) || SpecProgress.wantedPods(it).anyMatch(ObservedPod::outdated);
  }

  private static boolean isTemplateChanging(ReportInputs it) {
    ObservedWorkload workload = it.seen().workload();
    return workload.rollout().templatePending()
        || workload.wrong().containsKey(ManagedObject.STATEFUL_SET)
        || workload.wrong().containsKey(ManagedObject.READ_REPLICAS);
  }
}
