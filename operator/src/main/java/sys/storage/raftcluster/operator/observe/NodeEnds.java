package sys.storage.raftcluster.operator.observe;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import sys.storage.raftcluster.operator.observe.PodProblem.Kind;

/**
 * How often the node of a pod has ended, since when, and why. A container that fails again and
 * again is waiting, running and terminated in turn: the text changes with each restart alone.
 */
final class NodeEnds {

  static final String CRASH_LOOP = "CrashLoopBackOff";

  /** After which a kubelet starts a container at once again. */
  static final Duration BACK_OFF_ENDS = Duration.ofMinutes(10);

  private static final String OOM_KILLED = "OOMKilled";
  private static final int REASON_LENGTH = 300;

  /** At the beginning of a line of a node's log. */
  private static final Pattern TIME = Pattern.compile("^[0-9]{4}-[0-9]{2}-[0-9]{2}T\\S+ +");

  private NodeEnds() {}

  /**
   * @param status of the node's container, which is not ready
   */
  static Optional<PodProblem> problem(
      Pod pod, ContainerStatus status, PodEvents events, Instant now) {
    var ended = status.getState() == null ? null : status.getState().getTerminated();
    var before = status.getLastState() == null ? null : status.getLastState().getTerminated();
    return Optional.ofNullable(ended)
        // One that has run for longer since then has another reason not to be ready.
        .or(() -> Optional.ofNullable(before).filter(end -> isNews(end, now)))
        // A program that is no node ends with 0, again and again.
        .filter(end -> end.getExitCode() != null)
        .filter(end -> end.getExitCode() != 0 || restarts(status) > 0)
        .map(
            end ->
                OOM_KILLED.equals(end.getReason())
                    ? new PodProblem(
                        Kind.OUT_OF_MEMORY,
                        ("the member in pod %s was killed because it exceeded its memory limit:"
                                + " raise spec.resources.limits.memory")
                            .formatted(pod.getMetadata().getName()))
                    : new PodProblem(Kind.NODE_FAILS, text(pod, status, end, events)));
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
    String why = reason(Objects.requireNonNullElse(end.getMessage(), ""));
    return "the member in pod %s exited with code %d%s%s%s; see kubectl logs -n %s %s --previous"
        .formatted(
            pod.getMetadata().getName(),
            end.getExitCode(),
            events.endedByProbe(pod) ? " after its liveness probe failed" : "",
            restarted(pod, status, end),
            why.isEmpty() ? "" : ": " + why,
            pod.getMetadata().getNamespace(),
            pod.getMetadata().getName());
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

  /** The last error of a log, or else its last line, without the time. */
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
