package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sys.storage.raftcluster.api.RaftCluster;

/** Labels of everything that belongs to a cluster. */
public final class Labels {

  /** Names the RaftCluster that an object belongs to. */
  public static final String CLUSTER = "storage.sys/cluster";

  /**
   * What Argo CD takes for its own mark: it deletes an object that has it, no owner, and no file.
   */
  public static final String INSTANCE = "app.kubernetes.io/instance";

  /** Is on pods whose members speak TLS: Prometheus sees labels, and no volumes. */
  static final String TLS = "storage.sys/tls";

  private Labels() {}

  /** What a selector matches: never changes, as a StatefulSet's selector is immutable. */
  public static Map<String, String> selector(String cluster) {
    return Map.of(CLUSTER, cluster);
  }

  /** What a selector matches that is to leave read replicas out. */
  public static Map<String, String> voters(RaftCluster cluster) {
    String name = cluster.getMetadata().getName();
    // Where there are none, the selector stays what it has always been.
    return cluster.getSpec().readReplicas() == 0 ? selector(name) : instance(name, name);
  }

  /** What a selector matches that is for read replicas alone. */
  static Map<String, String> readReplicas(Names names) {
    return instance(names.cluster(), names.readReplicas());
  }

  /** The order enters the digest of an object, and {@code Map.of} has another order in each JVM. */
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

  /** Labels of a claim, which may outlive its cluster: nothing by which tools prune. */
  static Map<String, String> ofClaim(String cluster) {
    var labels = new LinkedHashMap<String, String>();
    labels.put("app", "raft-kv");
    labels.put("app.kubernetes.io/name", "raft-node");
    labels.put("app.kubernetes.io/managed-by", "raftcluster-operator");
    labels.put(CLUSTER, cluster);
    return labels;
  }
}
