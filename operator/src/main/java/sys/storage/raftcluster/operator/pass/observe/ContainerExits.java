package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.PodProblem.Kind;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * Reports how often a member's container has exited, since when, and why. A crash-looping container
 * cycles through the states waiting, running and terminated. The reported text changes only with
 * each restart, not with each of these states, because every change causes a status write.
 */
final class ContainerExits {

  static final String CRASH_LOOP = "CrashLoopBackOff";

  /** After this time without a crash, the kubelet resets a container's restart back-off. */
  static final Duration BACK_OFF_ENDS = Duration.ofMinutes(10);

  private static final String OOM_KILLED = "OOMKilled";
  private static final int REASON_LENGTH = 300;

  /** The timestamp at the start of a line in a member's log. */
  private static final Pattern TIME = Pattern.compile("^[0-9]{4}-[0-9]{2}-[0-9]{2}T\\S+ +");

  private ContainerExits() {}

  /**
   * Returns the problem that a recent exit of the member's container indicates, if any.
   *
   * @param status the status of the member's container, which is not ready
   */
  static Optional<PodProblem> problem(
      Pod pod, ContainerStatus status, PodEvents events, Instant now) {
    var ended = status.getState() == null ? null : status.getState().getTerminated();
    var before = status.getLastState() == null ? null : status.getLastState().getTerminated();
    return Optional.ofNullable(ended)
        // An old exit is ignored, because it does not explain why the member is not ready now.
        .or(() -> Optional.ofNullable(before).filter(end -> isNews(end, now)))
        // Exit code 0 is a problem too once the container has restarted: a wrong image, which does
        // not run a member at all, may exit with 0 repeatedly.
        .filter(end -> end.getExitCode() != null)
        .filter(end -> end.getExitCode() != 0 || restarts(status) > 0)
        .map(end ->
            OOM_KILLED.equals(end.getReason())
                ? new PodProblem(
                    Kind.OUT_OF_MEMORY,
                    ("the member in pod %s was killed because it exceeded its memory limit:"
                            + " raise spec.resources.limits.memory")
                        .formatted(pod.getMetadata().getName()))
                : new PodProblem(Kind.NODE_FAILS, text(pod, status, end, events)));
  }

  /**
   * Whether the member's only exit is the one that a restore asks for. The first member exits with
   * code 0 when it has received the backup, and loads the backup at its next start.
   */
  static boolean isPlannedRestart(RaftCluster cluster, Pod pod, PodEvents events) {
    return cluster.getSpec().restoreFrom().asked()
        && pod.getMetadata().getName().equals(new Names(cluster.getMetadata().getName()).pod(0))
        && !events.endedByProbe(pod)
        && pod.getStatus().getContainerStatuses().stream()
            .filter(it -> it.getName().equals(Names.CONTAINER))
            .anyMatch(it -> restarts(it) == 1 && hasNoFailedExit(it));
  }

  private static boolean hasNoFailedExit(ContainerStatus status) {
    return Stream.of(status.getState(), status.getLastState())
        .flatMap(state -> Optional.ofNullable(state).map(ContainerState::getTerminated).stream())
        .allMatch(end -> Objects.equals(end.getExitCode(), 0));
  }

  private static boolean isNews(ContainerStateTerminated end, Instant now) {
    return end.getFinishedAt() == null
        || Readiness.isRecent(end.getFinishedAt(), BACK_OFF_ENDS, now);
  }

  static int restarts(ContainerStatus status) {
    return Objects.requireNonNullElse(status.getRestartCount(), 0);
  }

  private static String text(
      Pod pod, ContainerStatus status, ContainerStateTerminated end, PodEvents events) {
    // The container runtime did not see this exit, so the member's log does not explain it.
    if ("Unknown".equals(end.getReason())) {
      return "the member in pod %s was stopped by a restart of its Kubernetes node or container runtime, and is not ready yet"
          .formatted(pod.getMetadata().getName());
    }
    String why = reason(Objects.requireNonNullElse(end.getMessage(), ""));
    return "the member in pod %s exited with code %d%s%s%s; see kubectl logs -n %s %s -c %s --previous"
        .formatted(
            pod.getMetadata().getName(),
            end.getExitCode(),
            events.endedByProbe(pod) ? " after its liveness probe failed" : "",
            restarted(pod, status, end),
            why.isEmpty() ? "" : ": " + why,
            pod.getMetadata().getNamespace(),
            pod.getMetadata().getName(),
            Names.CONTAINER);
  }

  private static String restarted(Pod pod, ContainerStatus status, ContainerStateTerminated end) {
    int times = restarts(status);
    if (times == 0) {
      return "";
    }
    if (times == 1) {
      return " and was restarted once"
          + (end.getFinishedAt() == null || status.getState().getTerminated() != null
              ? ""
              : ", at " + end.getFinishedAt());
    }
    return " and was restarted %d times since %s (%s)"
        .formatted(
            times,
            Optional.ofNullable(pod.getStatus().getStartTime()).orElse("its pod started"),
            CRASH_LOOP);
  }

  /** Returns the log's last ERROR line, or else its last line, without the timestamp. */
  private static String reason(String log) {
    List<String> lines = log.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    return lines.stream()
        .filter(line -> line.contains(" ERROR "))
        .reduce((_, last) -> last)
        .or(() -> lines.stream().reduce((_, last) -> last))
        .map(line -> TIME.matcher(line).replaceFirst(""))
        .map(line -> line.substring(0, Math.min(REASON_LENGTH, line.length())))
        .orElse("");
  }
}
