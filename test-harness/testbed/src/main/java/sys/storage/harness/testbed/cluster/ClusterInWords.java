package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;

/** Describes a cluster's state and why its pods are not running, for a failed step's message. */
final class ClusterInWords {

  private ClusterInWords() {}

  /** For example {@code phase Pending, 0 members ready, no leader; demo-0: CrashLoopBackOff}. */
  static String of(RaftClusterStatus status, List<Pod> pods) {
    String step =
        status.currentReconfigStep() == ReconfigStep.NONE
            ? ""
            : " in step " + status.currentReconfigStep().text();
    String leader = status.leader().isEmpty() ? "no leader" : "leader " + status.leader();
    String known =
        "phase %s%s, %d of %d pods ready, %s"
            .formatted(MemberTable.word(status), step, status.readyReplicas(), pods.size(), leader);
    Stream<String> condition =
        status.phase() == Phase.READY ? Stream.empty() : notReady(status.conditions()).stream();
    return String.join(
        "; ",
        Stream.of(Stream.of(known), condition, pods.stream().flatMap(pod -> obstacle(pod).stream()))
            .flatMap(sentences -> sentences)
            .toList());
  }

  private static Optional<String> notReady(List<Condition> conditions) {
    return conditions.stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .map(Condition::getMessage)
        .filter(message -> message != null && !message.isEmpty())
        .findFirst();
  }

  /** Returns why a container is waiting, with the last line of its termination message, if any. */
  private static Optional<String> obstacle(Pod pod) {
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return pod.getStatus().getContainerStatuses().stream()
        .filter(container -> container.getState() != null)
        .filter(container -> container.getState().getWaiting() != null)
        .findFirst()
        .map(container ->
            "%s: %s%s"
                .formatted(
                    pod.getMetadata().getName(),
                    container.getState().getWaiting().getReason(),
                    lastWords(container)));
  }

  private static String lastWords(ContainerStatus container) {
    return Optional.ofNullable(container.getLastState())
        .map(ContainerState::getTerminated)
        .map(end ->
            " after exit code %d%s"
                .formatted(
                    end.getExitCode(),
                    Optional.ofNullable(end.getMessage())
                        .filter(message -> !message.isBlank())
                        .map(message -> ": " + message.strip().lines().toList().getLast())
                        .orElse("")))
        .orElse("");
  }
}
