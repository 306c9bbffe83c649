package sys.storage.raftcluster.operator.workload;

/** The objects that make up a cluster, in the order in which they are created. */
public enum ManagedObject {
  /** Holds the secrets of the admin API. Every pod reads this Secret. */
  ADMIN_SECRET,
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

  /** Whether the object exists only while read replicas are asked for. */
  public boolean isForReadReplicas() {
    return this == READ_SERVICE || this == READ_REPLICAS;
  }
}
