package sys.storage.raftcluster.operator.pass.report;

import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * Computes {@code status.storageSize}, the size of the members' smallest volume. The CRD rejects a
 * change of the spec to a smaller size, unless {@code replaceVolumes} is set.
 */
final class MinimumVolumeSize {

  private MinimumVolumeSize() {}

  /**
   * Returns the smallest volume size of the desired members, such as 1Gi; empty if none is bound.
   */
  static String size(ReportInputs it) {
    return it.seen().claims().headMap(Math.max(1, it.desired().replicas())).values().stream()
        .filter(claim -> claim.bound() && !claim.terminating())
        .mapToLong(ObservedClaim::bytes)
        .min()
        .stream()
        .mapToObj(VolumeRequest::quantity)
        .findFirst()
        .orElse("");
  }
}
