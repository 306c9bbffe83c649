package sys.storage.raft.engine.storage.directory;

import java.util.Optional;
import java.util.UUID;

/**
 * A decision that the member leaves its cluster and becomes the only voter of a new one. The member
 * carries out the decision at its next start.
 *
 * @param clusterId the cluster that the member leaves
 * @param newClusterId the cluster that the member creates with its current log and state
 * @param operatorEpoch the epoch of the operator that requested the new cluster
 * @param place the {@linkplain MemberLocation location} where the decision was made, or empty if
 *     that is unknown. The new cluster belongs to this location, even if its data was copied from
 *     another one
 */
public record NewClusterDecision(
    UUID clusterId, UUID newClusterId, long operatorEpoch, Optional<String> place) {

  public NewClusterDecision(UUID clusterId, UUID newClusterId, long operatorEpoch) {
    this(clusterId, newClusterId, operatorEpoch, Optional.empty());
  }

  NewClusterDecision takenAt(Optional<String> there) {
    return new NewClusterDecision(clusterId, newClusterId, operatorEpoch, there);
  }
}
