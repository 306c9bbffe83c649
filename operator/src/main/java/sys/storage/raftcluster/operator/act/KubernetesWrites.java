package sys.storage.raftcluster.operator.act;

import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.report.Notice;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Every write that the operator makes to Kubernetes. Each may be repeated without harm. A failure
 * is thrown as the Kubernetes client's exception.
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
      ManagedObject piece,
      int replicas,
      int maxUnavailable,
      Optional<String> version);

  /**
   * Writes one of the Secrets for TLS, or deletes it where there should be none, if it is still the
   * one that was read. Only clusters that ask for TLS have them.
   *
   * @param stage that the members are to be at
   * @param version the version of the Secret that was read; empty: there was none
   */
  default void keepCertificates(
      RaftCluster cluster, TlsSecret secret, TlsStage stage, Optional<String> version) {
    throw new UnsupportedOperationException("this implementation does not support Secrets");
  }

  /**
   * Lets a pod bring the backup of {@code spec.restoreFrom} to a blank node; repeatable.
   *
   * @param node that was seen blank
   * @param clusterId of the cluster that it is to found
   * @return what stands in its way, as far as is known
   */
  default Optional<String> restore(
      RaftCluster cluster, MemberId node, UUID clusterId, long operatorEpoch) {
    throw new UnsupportedOperationException("this implementation does not support backups");
  }

  /** Deletes the claim if it is still the one with the UID. Done already when it is not. */
  void deleteClaim(RaftCluster cluster, String name, String uid);

  /**
   * Deletes the pod if it is still the one with the UID. Done already when it is not.
   *
   * @param keptClaim a claim without which the pod is not deleted: as long as the claim is on its
   *     way out, only the pod keeps it alive (fails with 409 then, whatever informers have shown)
   */
  void deletePod(RaftCluster cluster, String name, String uid, Optional<String> keptClaim);

  /**
   * Sets an annotation of the resource, if it is still the one that was read.
   *
   * @param value empty: the annotation is removed
   */
  void annotate(RaftCluster read, String annotation, Optional<String> value);

  /**
   * Lets the claim ask for a size, if it is still the one that was read.
   *
   * @param version the version of the claim that was read
   */
  void growClaim(RaftCluster cluster, String name, String version, long bytes);

  /**
   * Marks the claim as the RaftCluster's, and lets the garbage collector take it with nothing, if
   * it is still the one that was read.
   *
   * @param version the version of the claim that was read
   */
  void ownClaim(RaftCluster cluster, String name, String version);

  /**
   * Lets everything that a deleted RaftCluster has outlive it, as {@code kubectl delete
   * --cascade=orphan} does.
   */
  default void orphan(RaftCluster cluster) {
    throw new UnsupportedOperationException("nothing is deleted here");
  }

  /**
   * Puts the cluster's label on a pod again, if it is still the one that was read.
   *
   * @param version the version of the pod that was read
   */
  void labelPod(RaftCluster cluster, String name, String version);

  /** Tells people. A failure is logged and changes nothing. */
  void publish(RaftCluster cluster, Notice notice);
}
