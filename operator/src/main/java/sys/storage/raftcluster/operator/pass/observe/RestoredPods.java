package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.workload.PeerNamespaceCheck;

/** Recognises pods that a backup tool has restored, or is still restoring. */
final class RestoredPods {

  /** The init container that Velero adds to a restored pod, and its name before Velero 1.10. */
  private static final Set<String> VELERO_WAITS = Set.of("restore-wait", "restic-wait");

  private RestoredPods() {}

  /**
   * Whether Velero is still copying files into the pod's volumes. Deleting the pod aborts the copy.
   * The next pod would then start its member on an empty or incomplete disk.
   */
  static boolean isRestoring(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getInitContainers().stream()
            .map(Container::getName)
            .anyMatch(name -> VELERO_WAITS.contains(name) && !hasCompleted(pod, name));
  }

  private static boolean hasCompleted(Pod pod, String initContainer) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getInitContainerStatuses().stream())
        .filter(status -> status.getName().equals(initContainer))
        .flatMap(status -> Stream.ofNullable(status.getState()))
        .flatMap(state -> Stream.ofNullable(state.getTerminated()))
        .anyMatch(end -> Integer.valueOf(0).equals(end.getExitCode()));
  }

  /**
   * Reports a pod that was restored into a different namespace, but still looks for its peers in
   * the original one. This affects pods that an earlier release of the operator created, because
   * its pod template named the namespace literally.
   */
  static Optional<PodProblem> problem(Pod pod) {
    return PeerNamespaceCheck.elsewhere(pod.getSpec(), pod.getMetadata().getNamespace())
        .map(there ->
            new PodProblem(
                PodProblem.Kind.MADE_ELSEWHERE,
                ("pod %s was restored from namespace %s and still looks for its peers there:"
                        + " the operator is replacing it")
                    .formatted(pod.getMetadata().getName(), there)));
  }
}
