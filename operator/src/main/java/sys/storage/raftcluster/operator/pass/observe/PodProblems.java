package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.pass.observe.PodProblem.Kind;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * Finds what prevents a pod from running. Reads the pod's status, and uses events where the status
 * gives no cause.
 */
final class PodProblems {

  private static final Set<String> IMAGE =
      Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
  private static final Set<String> CONFIGURATION =
      Set.of("CreateContainerConfigError", "CreateContainerError", "RunContainerError");

  /**
   * The reasons that Kubernetes gives for not scheduling a pod. SchedulingGated means that the pod
   * waits for another controller to remove a scheduling gate.
   */
  private static final Set<String> NO_PLACE = Set.of("Unschedulable", "SchedulingGated");

  /** A new pod is unschedulable until its new claim has a volume, usually for a second. */
  private static final Duration VOLUME_APPEARS_WITHIN = Duration.ofSeconds(10);

  /** Time to mount the volumes and set up the network. Pulling an image may take longer. */
  private static final Duration CONTAINER_COMES_WITHIN = Duration.ofSeconds(10);

  private static final Duration IMAGE_COMES_WITHIN = Duration.ofMinutes(2);

  /** How long the kubelet may take to confirm a deletion after the pod's grace period. */
  private static final Duration KUBELET_CONFIRMS_WITHIN = Duration.ofSeconds(30);

  private PodProblems() {}

  /**
   * Returns the pod's problem, if it has one.
   *
   * @param now the current time, used to tell whether the pod has been waiting for too long
   */
  static Optional<PodProblem> of(Pod pod, PodEvents events, Instant now) {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      return stuck(pod, now);
    }
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return failed(pod)
        .or(() -> unschedulable(pod, events, now))
        .or(() -> containers(pod, events, now))
        .or(() -> evicted(pod, events, now))
        .or(() -> notStarted(pod, events, now));
  }

  private static Optional<PodProblem> containers(Pod pod, PodEvents events, Instant now) {
    return Stream.concat(
            pod.getStatus().getInitContainerStatuses().stream(),
            pod.getStatus().getContainerStatuses().stream())
        .flatMap(status -> container(pod, status, events, now).stream())
        .findFirst();
  }

  /** Reports a pod that the kubelet has terminated permanently. A new pod will replace it. */
  private static Optional<PodProblem> failed(Pod pod) {
    String reason = Objects.requireNonNullElse(pod.getStatus().getReason(), "");
    return "Failed".equals(pod.getStatus().getPhase()) && !reason.isEmpty()
        ? Optional.of(
            reason.equals("Evicted")
                ? evicted(pod, PodEvents.text(pod.getStatus().getMessage()))
                : new PodProblem(
                    Kind.NOT_STARTED,
                    "pod %s was terminated by Kubernetes: %s: %s"
                        .formatted(
                            pod.getMetadata().getName(),
                            reason,
                            PodEvents.text(pod.getStatus().getMessage()))))
        : Optional.empty();
  }

  private static Optional<PodProblem> evicted(Pod pod, PodEvents events, Instant now) {
    return Readiness.of(pod, now).isReady()
        ? Optional.empty()
        : events.evicted(pod, now).map(why -> evicted(pod, why));
  }

  private static PodProblem evicted(Pod pod, String why) {
    return new PodProblem(
        Kind.EVICTED, "pod %s was evicted: %s".formatted(pod.getMetadata().getName(), why));
  }

  /** Reports a pod that is scheduled to a Kubernetes node but has no running process. */
  private static Optional<PodProblem> notStarted(Pod pod, PodEvents events, Instant now) {
    return waitingSince(pod)
        .filter(_ -> Readiness.of(pod, now) == Readiness.DOWN)
        .filter(since -> !Readiness.isRecent(since, CONTAINER_COMES_WITHIN, now))
        .flatMap(since -> events.notStarted(pod).or(() -> causeWithoutEvent(pod, since, now)))
        .map(why ->
            new PodProblem(
                Kind.NOT_STARTED,
                "pod %s does not start: %s%s"
                    .formatted(pod.getMetadata().getName(), why, tinyMemory(pod))));
  }

  /** When the member's container exited or, if it has not, when the pod was scheduled. */
  private static Optional<String> waitingSince(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(status -> status.getName().equals(Names.CONTAINER))
        .flatMap(status -> Stream.ofNullable(status.getState()))
        .flatMap(state -> Stream.ofNullable(state.getTerminated()))
        .flatMap(end -> Stream.ofNullable(end.getFinishedAt()))
        .findFirst()
        .or(() ->
            pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("PodScheduled"))
                .filter(condition -> condition.getStatus().equals("True"))
                .findFirst()
                .map(PodCondition::getLastTransitionTime));
  }

  private static Optional<String> causeWithoutEvent(Pod pod, String since, Instant now) {
    if (RestoredPods.isRestoring(pod)) {
      return Optional.of("it waits for Velero to restore its volumes; see velero restore get");
    }
    return Readiness.isRecent(since, IMAGE_COMES_WITHIN, now)
        ? Optional.empty()
        : Optional.of(
            ("its containers have been waiting since %s, and Kubernetes reports no cause; see"
                    + " kubectl describe pod -n %s %s")
                .formatted(since, pod.getMetadata().getNamespace(), pod.getMetadata().getName()));
  }

  /**
   * Returns a hint if the memory limit is below one mebibyte, which usually means a wrong unit:
   * {@code 512m} is about half a byte, where the user meant {@code 512Mi}.
   */
  private static String tinyMemory(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .filter(container -> container.getName().equals(Names.CONTAINER))
        .map(container -> Optional.ofNullable(container.getResources()))
        .flatMap(Optional::stream)
        .map(ResourceRequirements::getLimits)
        .filter(Objects::nonNull)
        .flatMap(limits -> Optional.ofNullable(limits.get("memory")).stream())
        .filter(limit -> Quantity.getAmountInBytes(limit).compareTo(new BigDecimal(1 << 20)) < 0)
        .findFirst()
        .map(limit ->
            "; its memory limit is %s, less than a mebibyte: use the unit Mi, as in 512Mi"
                .formatted(limit))
        .orElse("");
  }

  /** Reports a deleted pod that still exists well after its grace period. */
  private static Optional<PodProblem> stuck(Pod pod, Instant now) {
    Instant end = Instant.parse(pod.getMetadata().getDeletionTimestamp());
    if (now.isBefore(end.plus(KUBELET_CONFIRMS_WITHIN))) {
      return Optional.empty();
    }
    String name = pod.getMetadata().getName();
    List<String> holders = pod.getMetadata().getFinalizers();
    return Optional.of(
        new PodProblem(
            Kind.STUCK,
            holders.isEmpty()
                ? ("pod %s was deleted, but its Kubernetes node %s has not confirmed that the pod"
                        + " stopped: if that node is permanently down, run kubectl delete node %s")
                    .formatted(name, pod.getSpec().getNodeName(), pod.getSpec().getNodeName())
                : ("pod %s was deleted, but the finalizer %s blocks its removal: check the"
                        + " controller that set the finalizer")
                    .formatted(name, String.join(", ", holders))));
  }

  private static Optional<PodProblem> unschedulable(Pod pod, PodEvents events, Instant now) {
    String name = pod.getMetadata().getName();
    return pod.getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("PodScheduled"))
        .filter(condition -> condition.getStatus().equals("False"))
        .filter(condition -> NO_PLACE.contains(String.valueOf(condition.getReason())))
        .filter(condition ->
            !Readiness.isRecent(condition.getLastTransitionTime(), VOLUME_APPEARS_WITHIN, now))
        .findFirst()
        .map(condition ->
            new PodProblem(
                Kind.UNSCHEDULABLE,
                "pod %s cannot be scheduled: %s%s"
                    .formatted(
                        name,
                        condition.getMessage(),
                        events
                            .unbound("data-" + name)
                            .map(why -> "; claim data-%s: %s".formatted(name, why))
                            .orElse(""))));
  }

  private static Optional<PodProblem> container(
      Pod whole, ContainerStatus status, PodEvents events, Instant now) {
    ObjectMeta pod = whole.getMetadata();
    if (!status.getName().equals(Names.CONTAINER)) {
      return added(pod, status, now);
    }
    String waiting = waiting(status);
    if (waiting.equals("ErrImageNeverPull")) {
      return Optional.of(
          new PodProblem(
              Kind.IMAGE_PULL_FAILED,
              ("the image %s is not on the Kubernetes node of pod %s, and is never pulled"
                      + " (ErrImageNeverPull): load it into every Kubernetes node, or set"
                      + " spec.image to an image in a registry")
                  .formatted(status.getImage(), pod.getName())));
    }
    if (IMAGE.contains(waiting)) {
      return Optional.of(
          new PodProblem(
              Kind.IMAGE_PULL_FAILED,
              ("the image %s of pod %s cannot be pulled (%s): correct spec.image, or make the"
                      + " image available; for the cause, see kubectl describe pod -n %s %s")
                  .formatted(
                      status.getImage(),
                      pod.getName(),
                      // ErrImagePull and ImagePullBackOff alternate with each attempt. Always
                      // report the latter, so that the text stays the same.
                      waiting.equals("ErrImagePull") ? "ImagePullBackOff" : waiting,
                      pod.getNamespace(),
                      pod.getName())));
    }
    // This state alternates with CrashLoopBackOff. A changing reason would delay Stalled.
    if (waiting.equals("RunContainerError")) {
      Optional<PodProblem> exit = ContainerExits.problem(whole, status, events, now);
      if (exit.isPresent()) {
        return exit;
      }
    }
    if (CONFIGURATION.contains(waiting)) {
      return Optional.of(
          new PodProblem(
              Kind.CONTAINER_CONFIG,
              "the container of pod %s cannot be created (%s): %s"
                  .formatted(pod.getName(), waiting, status.getState().getWaiting().getMessage())));
    }
    return Boolean.TRUE.equals(status.getReady())
        ? Optional.empty()
        : ContainerExits.problem(whole, status, events, now);
  }

  /**
   * Reports a failing container that the operator did not add, such as an injected sidecar. No
   * change to the RaftCluster can fix such a container.
   */
  private static Optional<PodProblem> added(ObjectMeta pod, ContainerStatus status, Instant now) {
    // The current state alone would miss a crash loop, because between two crashes the container
    // runs and the pod is briefly ready.
    String waiting = endsAgainAndAgain(status, now) ? ContainerExits.CRASH_LOOP : waiting(status);
    boolean pulls = IMAGE.contains(waiting);
    if (!pulls && !CONFIGURATION.contains(waiting) && !waiting.equals(ContainerExits.CRASH_LOOP)) {
      return Optional.empty();
    }
    return Optional.of(
        new PodProblem(
            pulls ? Kind.IMAGE_PULL_FAILED : Kind.CONTAINER_CONFIG,
            ("container %s with the image %s of pod %s is not running (%s). The operator did not"
                    + " add this container: fix or remove it in the StatefulSet template, or"
                    + " wherever it is injected")
                .formatted(
                    status.getName(),
                    status.getImage(),
                    pod.getName(),
                    waiting.equals("ErrImagePull") ? "ImagePullBackOff" : waiting)));
  }

  private static String waiting(ContainerStatus status) {
    return Optional.ofNullable(status.getState())
        .flatMap(state -> Optional.ofNullable(state.getWaiting()))
        .flatMap(state -> Optional.ofNullable(state.getReason()))
        .orElse("");
  }

  private static boolean endsAgainAndAgain(ContainerStatus status, Instant now) {
    return ContainerExits.restarts(status) > 1
        && Readiness.isRecent(Readiness.lastEnd(status), ContainerExits.BACK_OFF_ENDS, now);
  }
}
