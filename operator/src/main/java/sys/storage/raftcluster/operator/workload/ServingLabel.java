package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * The label for the selectors of users' own Services. It is true on the pods that the operator's
 * client Service selects.
 *
 * <p>The pod template lacks the label, so a pod that is recreated on a former disk while the
 * operator is down gets no clients. An excluded pod gets the value false: that write changes the
 * pod's version, which defeats a delayed write of true.
 */
public final class ServingLabel {

  static final String KEY = "storage.sys/serving";

  private ServingLabel() {}

  /** The names of the pods on which the label is missing or wrong. */
  public static Set<String> outdated(RaftCluster cluster, Collection<Pod> pods) {
    return pods.stream()
        .filter(pod -> change(cluster, pod).isPresent())
        .map(pod -> pod.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  /** The value that the pod must get; empty if it has that value, or is a read replica. */
  static Optional<String> change(RaftCluster cluster, Pod pod) {
    var names = new Names(cluster.getMetadata().getName());
    return Optional.of(String.valueOf(!isExcluded(cluster, pod)))
        .filter(_ -> names.ordinal(pod.getMetadata().getName()).isPresent())
        .filter(value -> !value.equals(pod.getMetadata().getLabels().get(KEY)));
  }

  /**
   * Whether a recovery must take clients away from the pod. That holds even if the pod is
   * terminating, because a Service without ready pods falls back to terminating ones.
   */
  public static boolean isToBeRevoked(RaftCluster cluster, Pod pod) {
    return isExcluded(cluster, pod) && "true".equals(pod.getMetadata().getLabels().get(KEY));
  }

  private static boolean isExcluded(RaftCluster cluster, Pod pod) {
    return Labels.servingMember(cluster)
        .filter(only -> !pod.getMetadata().getName().equals(only.get(Labels.POD_NAME)))
        .isPresent();
  }
}
