package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides when the operator stops waiting for a pod that has no data of its own, and deletes it
 * without the kubelet's confirmation. The pod's process may keep running, so this rule never
 * applies to a voter.
 *
 * <p>An operator that may not read Nodes has only the grace period to go by, and needs about six
 * and a half minutes. The replacement of a backup pod adds a suffix to its file names, because the
 * old pod may still complete a backup, which then has no RaftBackup.
 */
public final class StrandedPods {
  /** Kubernetes has already waited: 50 s for a silent node, or the grace period of the pod. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private StrandedPods() {}

  /**
   * Returns why the pod is stranded, if it is.
   *
   * @param nodeLostAt since when the pod's Kubernetes node has not been ready, if that is known
   */
  public static Optional<String> cause(Pod pod, Optional<Instant> nodeLostAt, Instant now) {
    ObjectMeta metadata = pod.getMetadata();
    Instant limit = now.minus(PATIENCE);
    if (Objects.equals(metadata.getDeletionGracePeriodSeconds(), 0L)) {
      return Optional.empty(); // Only a finalizer holds the pod, so another deletion is useless.
    }
    if (pod.isMarkedForDeletion()
        && Instant.parse(metadata.getDeletionTimestamp()).isBefore(limit)) {
      return Optional.of("its Kubernetes node has not confirmed that the pod stopped");
    }
    return nodeLostAt
        .filter(limit::isAfter)
        // A pod that tolerates a lost node may be scheduled there again and again.
        .filter(
            lost -> Instant.parse(metadata.getCreationTimestamp()).isBefore(lost.plus(PATIENCE)))
        .map(_ -> "its Kubernetes node %s is not ready".formatted(pod.getSpec().getNodeName()));
  }
}
