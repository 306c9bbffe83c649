package sys.storage.raftcluster.operator.users;

import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;

/** The RaftCluster to which a user refers. */
record ClusterName(String namespace, String name) {

  /** The name is empty if the user's spec cannot be read. */
  static ClusterName of(RaftUser user) {
    String own = user.getMetadata().getNamespace();
    if (user.getSpec() == null) {
      return new ClusterName(own, "");
    }
    String named = user.getSpec().clusterNamespace();
    return new ClusterName(named.isEmpty() ? own : named, user.getSpec().cluster());
  }

  static ClusterName of(RaftCluster cluster) {
    return new ClusterName(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
  }

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
