package sys.storage.raftcluster.operator.workload;

import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;

/** The objects that make up a cluster, in the order in which they are created. */
public enum ManagedObject {
  /** Holds the secrets of the admin API. Every pod reads this Secret. */
  ADMIN_SECRET,
  /** Holds root's login, if the operator generates it. */
  ROOT_SECRET,
  /** The headless Service that gives each pod a DNS name, even before the pod is ready. */
  PEER_SERVICE,
  /** The Service for clients, which routes only to ready pods. */
  CLIENT_SERVICE,
  DISRUPTION_BUDGET,
  STATEFUL_SET,
  /** The Service that routes to the read replicas. */
  READ_SERVICE,
  /** The StatefulSet of the read replicas. */
  READ_REPLICAS;

  /**
   * Whether the operator looks after the object. Root's Secret stays when it stops doing so,
   * because root keeps that password.
   */
  public boolean isManagedFor(RaftCluster cluster) {
    return this != ROOT_SECRET || Protection.of(cluster).generatesRoot();
  }

  /** Whether the object exists only while read replicas are asked for. */
  public boolean isForReadReplicas() {
    return this == READ_SERVICE || this == READ_REPLICAS;
  }
}
