package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.operator.workload.Names;

/** How close a pod is to serving, according to the kubelet. */
public enum Readiness {
  /** The member's process is not running. */
  DOWN,
  /** The member is running, and the pod has never been ready. */
  STARTING,
  /** Like {@link #STARTING}, but for longer than a start usually takes. */
  OVERDUE,
  /** The member is running, and the pod was ready earlier but is not ready now. */
  LOST,
  /** The pod is ready, but an added container, such as an injected sidecar, may still crash. */
  READY,
  /** The pod is ready, and nothing suggests that this will change. */
  STEADY;

  private static final Duration USUAL_START = Duration.ofMinutes(1);

  /** The allowed gap between a pod's start time and its first status. */
  private static final Duration FIRST_STATUS = Duration.ofSeconds(3);

  /**
   * How long a pod with added containers must be ready to count as steady. The wait is needed
   * because a container without a readiness probe counts as ready from its start, even if it
   * crashes moments later. The member's own container has a probe, so a pod without added
   * containers is steady at once.
   */
  private static final Duration PROVES_ITSELF = Duration.ofSeconds(10);

  /** Whether the pod serves now. */
  public boolean isReady() {
    return this == READY || this == STEADY;
  }

  /** Whether the member may have taken part in the cluster, whatever its current state. */
  public boolean hasServed() {
    return this == LOST || isReady();
  }

  static Readiness of(Pod pod, Instant now) {
    var status = pod.getStatus();
    if (status == null) {
      return DOWN;
    }
    Optional<PodCondition> ready =
        status.getConditions().stream().filter(it -> it.getType().equals("Ready")).findFirst();
    if (ready.filter(it -> it.getStatus().equals("True")).isPresent()) {
      return isSteady(status.getContainerStatuses(), ready.get(), now) ? STEADY : READY;
    }
    if (!runs(pod)) {
      return DOWN;
    }
    if (ready.filter(it -> changed(it, status.getStartTime())).isPresent()) {
      return LOST;
    }
    return isRecent(status.getStartTime(), USUAL_START, now) ? STARTING : OVERDUE;
  }

  private static boolean isSteady(
      List<ContainerStatus> containers, PodCondition ready, Instant now) {
    List<ContainerStatus> added =
        containers.stream().filter(it -> !it.getName().equals(Names.CONTAINER)).toList();
    return added.isEmpty()
        || (!isRecent(ready.getLastTransitionTime(), PROVES_ITSELF, now)
            && added.stream()
                .noneMatch(it -> isRecent(lastEnd(it), ContainerExits.BACK_OFF_ENDS, now)));
  }

  private static boolean runs(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(it -> it.getName().equals(Names.CONTAINER))
        .findFirst()
        .map(it -> it.getState() != null && it.getState().getRunning() != null)
        .orElse("Running".equals(pod.getStatus().getPhase()));
  }

  /** Whether the condition has changed since the pod started. True if the times are unknown. */
  private static boolean changed(PodCondition condition, @Nullable String start) {
    String time = condition.getLastTransitionTime();
    return time == null
        || start == null
        || Instant.parse(time).isAfter(Instant.parse(start).plus(FIRST_STATUS));
  }

  /** When a container last terminated; null if it never has. */
  static @Nullable String lastEnd(ContainerStatus status) {
    var last = status.getLastState() == null ? null : status.getLastState().getTerminated();
    return last == null ? null : last.getFinishedAt();
  }

  /**
   * Whether {@code time} is less than {@code limit} before or after {@code now}. A future time
   * counts too, because the clock that recorded it may be ahead of the operator's clock.
   */
  static boolean isRecent(@Nullable String time, Duration limit, Instant now) {
    return time != null && Duration.between(Instant.parse(time), now).abs().compareTo(limit) < 0;
  }
}
