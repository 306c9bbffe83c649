package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.VolumeProbePod;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * The state of the {@link VolumeProbePod}.
 *
 * @param current whether the pod was built from the current spec
 * @param mounted the claim's request as Kubernetes admitted it, once the pod has run on the volume
 * @param failure why the pod is unlikely to succeed without help
 */
public record ObservedProbe(
    String pod,
    String uid,
    boolean current,
    boolean terminating,
    Optional<VolumeRequest> mounted,
    Optional<String> failure) {

  /**
   * How long the probe may take to run. In this time, an autoscaler can add a Kubernetes node, and
   * a provisioner can retry.
   */
  private static final Duration RUNS_WITHIN = Duration.ofMinutes(5);

  /**
   * How long the class may be missing. A tool may apply the StorageClass shortly after the
   * RaftCluster.
   */
  private static final Duration CLASS_APPEARS_WITHIN = Duration.ofSeconds(30);

  private static final Pattern NO_CLASS = Pattern.compile("storageclass\\S* \"\\S+\" not found");

  /**
   * @param events the events of the pod and of its claim
   */
  public static ObservedProbe of(
      RaftCluster cluster,
      Pod pod,
      Optional<PersistentVolumeClaim> claim,
      PodEvents events,
      Instant now) {
    Optional<PersistentVolumeClaim> bound =
        claim.filter(it -> it.getStatus() != null && "Bound".equals(it.getStatus().getPhase()));
    Optional<String> unbound =
        events.unbound(VolumeProbePod.claim(cluster)).filter(_ -> bound.isEmpty());
    Duration patience =
        unbound.filter(NO_CLASS.asPredicate()).isPresent() ? CLASS_APPEARS_WITHIN : RUNS_WITHIN;
    boolean failed =
        (pod.getStatus() != null && "Failed".equals(pod.getStatus().getPhase()))
            || !Readiness.isRecent(pod.getMetadata().getCreationTimestamp(), patience, now);
    return new ObservedProbe(
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        VolumeProbePod.isCurrent(cluster, pod),
        pod.isMarkedForDeletion(),
        bound.filter(_ -> hasRun(pod)).map(VolumeRequest::of),
        failed
            ? unbound
                .or(() -> events.notStarted(pod))
                .or(() -> PodProblems.of(pod, events, now).map(PodProblem::text))
                .or(() -> Optional.of("Kubernetes reports no cause"))
            : Optional.empty());
  }

  /**
   * Whether the probe has succeeded. An injected sidecar may keep the pod from ending, so the
   * container's own end counts too.
   */
  private static boolean hasRun(Pod pod) {
    return pod.getStatus() != null
        && ("Succeeded".equals(pod.getStatus().getPhase())
            || pod.getStatus().getContainerStatuses().stream()
                .filter(container -> container.getName().equals(Names.CONTAINER))
                .flatMap(container -> Stream.ofNullable(container.getState()))
                .flatMap(state -> Stream.ofNullable(state.getTerminated()))
                .anyMatch(end -> Objects.equals(end.getExitCode(), 0)));
  }
}
