package sys.storage.raftcluster.operator.pass.observe;

import java.util.Optional;

/**
 * A pod of the cluster.
 *
 * @param ordinal the pod's number in the StatefulSet, from 0
 * @param address the pod's IP address, once assigned
 * @param readiness how close the pod is to serving
 * @param outdated whether the pod must be replaced because its template is older than the
 *     StatefulSet's. False while a backup tool is restoring the pod's volumes
 * @param problem what prevents the pod from running
 */
public record ObservedPod(
    String name,
    int ordinal,
    String uid,
    Optional<String> address,
    Readiness readiness,
    boolean terminating,
    boolean outdated,
    Optional<PodProblem> problem) {

  /** Whether its readiness probe succeeds. */
  public boolean ready() {
    return readiness.isReady();
  }
}
