package sys.storage.raftcluster.operator.observe;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import sys.storage.raftcluster.api.ReconfigStep;

/**
 * What the status already records. The status never holds the progress of a membership change. Only
 * Raft's committed configuration does.
 *
 * @param clusterId generated before the cluster is created
 * @param born whether the operator has seen a configuration of this cluster
 * @param lastStart when the last membership change started
 * @param shownStep the step that the status shows. It ensures that the steps that leave no trace in
 *     the configuration (CatchUp, LeaveJoint) are not skipped when they finish between two passes.
 * @param growthRefused whether the API server refused to grow a claim, which delays the next
 *     attempt
 * @param members the names of the members under the last leader, which tell which disks are needed
 *     while no member answers
 */
public record RecordedStatus(
    Optional<UUID> clusterId,
    boolean born,
    Optional<Instant> lastStart,
    ReconfigStep shownStep,
    boolean growthRefused,
    Set<String> members) {

  public RecordedStatus {
    members = Set.copyOf(members);
  }
}
