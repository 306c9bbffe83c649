package sys.storage.raftcluster.operator.observe;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import sys.storage.raftcluster.operator.workload.PeerNamespaceCheck;

/**
 * Detects pods that were restored from a backup into a different namespace, but still look for
 * their peers in the original one. This affects pods that an earlier release of the operator
 * created, because its pod template named the namespace literally.
 */
final class RestoredPods {

  private RestoredPods() {}

  static Optional<PodProblem> problem(Pod pod) {
    return PeerNamespaceCheck.elsewhere(pod.getSpec(), pod.getMetadata().getNamespace())
        .map(
            there ->
                new PodProblem(
                    PodProblem.Kind.MADE_ELSEWHERE,
                    ("pod %s was restored from namespace %s and still looks for its peers there:"
                            + " the operator is replacing it")
                        .formatted(pod.getMetadata().getName(), there)));
  }
}
