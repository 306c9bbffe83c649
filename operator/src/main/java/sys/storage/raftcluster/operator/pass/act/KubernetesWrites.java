package sys.storage.raftcluster.operator.pass.act;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Every write that the operator makes to Kubernetes. Each write is idempotent. A failure is thrown
 * as the Kubernetes client's exception.
 */
public interface KubernetesWrites {

  /**
   * Replaces the status, if the resource is still the one that was read.
   *
   * @return the resource as it is now
   */
  RaftCluster writeStatus(RaftCluster read, RaftClusterStatus status);

  /**
   * Server-side apply of one object, if it is still the one that was read.
   *
   * @param version the version of the object that was read; empty: there was none, so it is created
   */
  void apply(
      RaftCluster cluster,
      ManagedObject managedObject,
      int replicas,
      DisruptionBudget budget,
      Optional<String> version);

  /**
   * Writes one of the TLS Secrets, or deletes it if it should not exist. The Secret must be
   * unchanged since it was read. Only clusters that request TLS have these Secrets.
   *
   * @param stage the TLS stage that the members should be at
   * @param version the version of the Secret that was read; empty: there was none
   */
  default void keepCertificates(
      RaftCluster cluster, TlsSecret secret, TlsStage stage, Optional<String> version) {
    throw new UnsupportedOperationException("this implementation does not support Secrets");
  }

  /**
   * Runs a pod that sends the backup of {@code spec.restoreFrom} to a member that has no data yet.
   * Idempotent.
   *
   * @param node the member that was observed to have no data
   * @param clusterId the ID of the cluster that the member will create
   * @return the problem that blocks the restore, if one is known
   */
  default Optional<String> restore(
      RaftCluster cluster, MemberId node, UUID clusterId, long operatorEpoch) {
    throw new UnsupportedOperationException("this implementation does not support backups");
  }

  /** Deletes the claim if it still has this UID. Otherwise does nothing. */
  void deleteClaim(RaftCluster cluster, String name, String uid);

  /**
   * Deletes the pod if it still has this UID. Otherwise does nothing.
   *
   * @param keptClaim a claim that must outlive the pod. If a fresh read, bypassing the informers,
   *     shows that the claim is missing or terminating, the call fails with 409. Deleting the pod
   *     would destroy a terminating claim, because Kubernetes keeps it only while the pod exists.
   */
  void deletePod(RaftCluster cluster, String name, String uid, Optional<String> keptClaim);

  /** Deletes the pod with a grace period of zero, if it still has this UID. */
  default void forceDeletePod(RaftCluster cluster, String name, String uid) {
    throw new UnsupportedOperationException("this implementation has no Kubernetes nodes");
  }

  /** Creates the pod that tests the spec's storage class. Fails with 409 if the pod exists. */
  default void probeVolume(RaftCluster cluster) {
    throw new UnsupportedOperationException("this implementation has no storage classes");
  }

  /** Makes a PersistentVolume outlive its claim, and gives it the cluster's label. */
  default void retainVolume(RaftCluster cluster, String volume) {
    throw new UnsupportedOperationException("this implementation has no PersistentVolumes");
  }

  /**
   * Sets annotations of the resource, if it is still the one that was read.
   *
   * @param changes the new values; an empty one removes its annotation
   */
  void annotate(RaftCluster read, Map<String, Optional<String>> changes);

  /**
   * Sets the claim's requested size, if the claim is unchanged since it was read.
   *
   * @param version the version of the claim that was read
   */
  void growClaim(RaftCluster cluster, String name, String version, long bytes);

  /**
   * Marks the claim as the RaftCluster's, and removes the owner references through which the
   * garbage collector would delete it. The claim must be unchanged since it was read.
   *
   * @param version the version of the claim that was read
   */
  void ownClaim(RaftCluster cluster, String name, String version);

  /**
   * Orphans all objects that a deleted RaftCluster owns, as {@code kubectl delete --cascade=orphan}
   * does.
   */
  default void orphan(RaftCluster cluster) {
    throw new UnsupportedOperationException("nothing is deleted here");
  }

  /**
   * Restores the cluster's label on a pod, if the pod is unchanged since it was read.
   *
   * @param version the version of the pod that was read
   */
  void labelPod(RaftCluster cluster, String name, String version);

  /** Publishes a Kubernetes event for users. A failure is only logged. */
  void publish(RaftCluster cluster, ClusterEvent notice);
}
