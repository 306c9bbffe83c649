package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * Keeps {@code spec.auth} out of the pod template if the image is known to exit on its flag.
 * Kubernetes would give that template to every evicted pod and to all read replicas.
 */
public final class AuthSupport {

  /** The operator's annotation of a RaftCluster, with the image that has proved too old. */
  public static final String IMAGE_WITHOUT_AUTH = "storage.sys/image-without-auth";

  private AuthSupport() {}

  /** Whether {@code spec.image} is recorded as too old. */
  public static boolean isLacking(RaftCluster cluster) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .map(it -> it.get(IMAGE_WITHOUT_AUTH))
        .equals(Optional.of(cluster.getSpec().image()));
  }

  /** Whether the pod has the flag, with which no member of an earlier release runs. */
  public static boolean isRequiredBy(Pod pod) {
    return PodTemplates.requiresAuth(new PodTemplateSpec(pod.getMetadata(), pod.getSpec()));
  }
}
