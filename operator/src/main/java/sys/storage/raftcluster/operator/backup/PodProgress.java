package sys.storage.raftcluster.operator.backup;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * The progress of a backup, restore, drill or archive pod. The kubelet restarts its container after
 * a failure. Only that container counts, because an injected sidecar may come first and never end.
 */
sealed interface PodProgress {

  /**
   * The pod has succeeded.
   *
   * @param message the container's termination message
   * @param at when the container exited
   */
  record Done(String message, Optional<Instant> at) implements PodProgress {}

  /**
   * The pod has not finished yet.
   *
   * @param trouble why the pod has not succeeded so far, as reported by the container or by
   *     Kubernetes
   * @param failures how often the container has failed
   */
  record Trying(Optional<String> trouble, int failures) implements PodProgress {}

  /** Kubernetes has terminated the pod and will not restart it. A new pod may succeed. */
  record Lost(String why) implements PodProgress {}

  /** The reason that the kubelet reports for a container that exceeded its memory limit. */
  String OUT_OF_MEMORY = "OOMKilled";

  static PodProgress of(Pod pod) {
    var status = pod.getStatus();
    if (status == null) {
      return new Trying(Optional.empty(), 0);
    }
    Optional<ContainerStatus> container = container(pod);
    Optional<ContainerStateTerminated> success =
        container
            .map(ContainerStatus::getState)
            .map(ContainerState::getTerminated)
            .filter(end -> Objects.equals(end.getExitCode(), 0))
            .filter(
                _ -> pod.getSpec() == null || !"Always".equals(pod.getSpec().getRestartPolicy()));
    if (success.isPresent()) {
      return new Done(
          success.map(ContainerStateTerminated::getMessage).orElse("").strip(),
          success.map(ContainerStateTerminated::getFinishedAt).map(Instant::parse));
    }
    String phase = Objects.requireNonNullElse(status.getPhase(), "");
    if (phase.equals("Failed") || phase.equals("Succeeded")) {
      return new Lost(
          text(
              Objects.requireNonNullElse(status.getReason(), "the pod was terminated"),
              status.getMessage()));
    }
    return new Trying(
        container.flatMap(PodProgress::trouble).or(() -> noPlace(pod)),
        container.map(PodProgress::failures).orElse(0));
  }

  /** Whether the pod's probe says that its bytes move. Without a probe, any pod is ready. */
  static boolean isMoving(Pod pod) {
    return container(pod).map(ContainerStatus::getReady).orElse(false)
        && pod.getSpec().getContainers().stream()
            .anyMatch(it -> Names.CONTAINER.equals(it.getName()) && it.getReadinessProbe() != null);
  }

  /** When the container started, if it is running. */
  static Optional<Instant> runningSince(Pod pod) {
    return container(pod)
        .map(ContainerStatus::getState)
        .map(ContainerState::getRunning)
        .map(ContainerStateRunning::getStartedAt)
        .map(Instant::parse);
  }

  private static Optional<ContainerStatus> container(Pod pod) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getContainerStatuses().stream())
        .filter(it -> Names.CONTAINER.equals(it.getName()))
        .findFirst();
  }

  private static Optional<String> trouble(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState())
        .flatMap(state -> lastWords(state).stream())
        .findFirst()
        .or(() -> waiting(container));
  }

  private static Optional<String> waiting(ContainerStatus container) {
    return Optional.ofNullable(container.getState())
        .map(ContainerState::getWaiting)
        .filter(waiting -> waiting.getMessage() != null)
        .map(waiting -> text(waiting.getReason(), waiting.getMessage()));
  }

  private static Optional<String> lastWords(@Nullable ContainerState state) {
    return Optional.ofNullable(state)
        .map(ContainerState::getTerminated)
        .flatMap(PodProgress::message)
        .map(String::strip)
        .filter(words -> !words.isEmpty());
  }

  /**
   * Returns why the container terminated. The termination message of an OOM-killed container is
   * ignored, because it is either missing or unrelated to the kill.
   */
  private static Optional<String> message(ContainerStateTerminated end) {
    return OUT_OF_MEMORY.equals(end.getReason())
        ? Optional.of(OUT_OF_MEMORY + ": the container exceeded its memory limit")
        : Optional.ofNullable(end.getMessage())
            // Without a report, the message is the log, which begins with the JVM's note.
            .map(text -> text.replaceFirst("^NOTE: Picked up JDK_JAVA_OPTIONS.*\\R", ""));
  }

  private static int failures(ContainerStatus container) {
    int ended =
        container.getState() != null && container.getState().getTerminated() != null ? 1 : 0;
    return Objects.requireNonNullElse(container.getRestartCount(), 0) + ended;
  }

  private static Optional<String> noPlace(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(it -> it.getType().equals("PodScheduled") && it.getStatus().equals("False"))
        .filter(it -> it.getMessage() != null)
        .map(it -> text(it.getReason(), it.getMessage()))
        .findFirst();
  }

  private static String text(@Nullable String reason, @Nullable String message) {
    return Stream.of(reason, message)
        .filter(Objects::nonNull)
        .map(String::valueOf)
        .collect(joining(": "));
  }
}
