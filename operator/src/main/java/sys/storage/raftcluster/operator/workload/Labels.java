package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftCluster;

/** Labels of everything that belongs to a cluster. */
public final class Labels {

  /** Names the RaftCluster that an object belongs to. */
  public static final String CLUSTER = "storage.sys/cluster";

  /**
   * The label by which Argo CD tracks its objects. Argo CD deletes an object that has this label
   * but no owner and no manifest.
   */
  public static final String INSTANCE = "app.kubernetes.io/instance";

  /**
   * The label of pods whose members use TLS. Prometheus needs the label to recognize these pods,
   * because it cannot see their volumes.
   */
  static final String TLS = "storage.sys/tls";

  /** The label in which the StatefulSet controller repeats the name of each pod. */
  public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  static final String MANAGED_BY = "app.kubernetes.io/managed-by";

  private Labels() {}

  /**
   * The selector for a cluster's objects. It never changes: StatefulSet selectors are immutable.
   */
  public static Map<String, String> selector(String cluster) {
    return Map.of(CLUSTER, cluster);
  }

  /** The selector for a cluster's pods, excluding read replicas. */
  public static Map<String, String> voters(RaftCluster cluster) {
    String name = cluster.getMetadata().getName();
    // Without read replicas, the selector stays the same as in earlier releases.
    return cluster.getSpec().readReplicas() == 0 ? selector(name) : instance(name, name);
  }

  /**
   * The selector for the {@linkplain Annotations#SERVING_MEMBER only pod that may serve}, if any.
   */
  public static Optional<Map<String, String>> servingMember(RaftCluster cluster) {
    var names = new Names(cluster.getMetadata().getName());
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(Annotations.SERVING_MEMBER))
        .filter(pod -> names.ordinal(pod).isPresent())
        .map(pod -> new TreeMap<>(Map.of(CLUSTER, names.cluster(), POD_NAME, pod)));
  }

  /** The selector for a cluster's read replicas. */
  static Map<String, String> readReplicas(Names names) {
    return instance(names.cluster(), names.readReplicas());
  }

  /** Sorted, because the order affects the digest and {@code Map.of} orders differently per JVM. */
  private static Map<String, String> instance(String cluster, String instance) {
    return new TreeMap<>(Map.of(CLUSTER, cluster, INSTANCE, instance));
  }

  /** Returns the pods that are not those of read replicas. */
  public static List<Pod> withoutReadReplicas(Names names, Collection<Pod> pods) {
    return pods.stream()
        .filter(pod -> names.readOrdinal(pod.getMetadata().getName()).isEmpty())
        .toList();
  }

  public static Map<String, String> of(String cluster) {
    var labels = ofClaim(cluster);
    labels.put(INSTANCE, cluster);
    return labels;
  }

  /**
   * The labels of a claim. They omit {@link #INSTANCE}, because a claim may outlive its cluster and
   * Argo CD must not delete it.
   */
  static Map<String, String> ofClaim(String cluster) {
    var labels = new LinkedHashMap<String, String>();
    labels.put("app", "raft-kv");
    labels.put("app.kubernetes.io/name", "raft-node");
    labels.put(MANAGED_BY, "raftcluster-operator");
    labels.put(CLUSTER, cluster);
    return labels;
  }
}
