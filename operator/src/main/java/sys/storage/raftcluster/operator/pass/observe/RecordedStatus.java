package sys.storage.raftcluster.operator.pass.observe;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import sys.storage.raftcluster.api.ReconfigStep;

/**
 * What the RaftCluster's status records from earlier passes. The progress of a membership change is
 * read from Raft's committed configuration, not from the status.
 *
 * @param clusterId generated before the cluster is created
 * @param bootstrapped whether the Raft cluster has been created, that is, whether the operator has
 *     ever seen one of its configurations
 * @param lastStart when the last membership change started
 * @param shownStep the step that the status shows. It ensures that the steps that leave no trace in
 *     the configuration (CatchUp, LeaveJoint) are not skipped when they finish between two passes.
 * @param growthRefused whether the API server refused to grow a claim, which delays the next
 *     attempt
 * @param members the names of the members as the last known leader reported them. While no member
 *     answers, these names tell the operator which claims need a pod
 * @param lastEnd when the last membership change ended
 * @param dataMiB the size of the data as last seen; 0 if unknown
 */
public record RecordedStatus(
    Optional<UUID> clusterId,
    boolean bootstrapped,
    Optional<Instant> lastStart,
    ReconfigStep shownStep,
    boolean growthRefused,
    Set<String> members,
    Optional<Instant> lastEnd,
    long dataMiB) {

  public RecordedStatus {
    members = Set.copyOf(members);
  }
}
