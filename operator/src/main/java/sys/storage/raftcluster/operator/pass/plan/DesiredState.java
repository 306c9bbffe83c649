package sys.storage.raftcluster.operator.pass.plan;

import java.time.Duration;
import java.util.Optional;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * The parts of the resource that decisions depend on.
 *
 * @param replicas desired voters, 1 to 9, or 0 to hibernate
 * @param maxParallel learners that may catch up at once
 * @param startInterval minimum time between the starts of two membership changes
 * @param storageBytes minimum size of each claim
 * @param retainStorage never delete a disk
 * @param restores whether the cluster is created from a backup
 * @param requests the requests that were made through annotations
 * @param readReplicas desired members that never vote
 * @param standby whether the cluster is to copy a primary
 * @param healAfter how long a Kubernetes node may be unavailable; empty if healing is off
 * @param cooldown minimum time from the end of a membership change to the start of the next
 */
public record DesiredState(
    Names names,
    int replicas,
    SafetyMode safetyMode,
    int maxParallel,
    Duration startInterval,
    long storageBytes,
    boolean paused,
    boolean retainStorage,
    boolean restores,
    AnnotationRequests requests,
    int readReplicas,
    boolean standby,
    DesiredVolumes volumes,
    Optional<Duration> healAfter,
    Duration cooldown) {

  /** What the spec requests for each claim. */
  VolumeRequest volume() {
    return new VolumeRequest(volumes.storageClass(), storageBytes);
  }
}
