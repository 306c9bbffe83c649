package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The state of a cluster in one word. The manual's list of phases is generated from these comments.
 */
public enum Phase {
  /** The cluster is being created, and has not had a leader yet. */
  @JsonProperty("Pending")
  PENDING,
  /** Every desired member votes and is healthy. */
  @JsonProperty("Ready")
  READY,
  /** A membership change or the planned restart of a member is under way. */
  @JsonProperty("Reconfiguring")
  RECONFIGURING,
  /**
   * A majority responds, but there is a problem, which the condition of the same name explains. The
   * cluster serves clients if it has a leader.
   */
  @JsonProperty("Degraded")
  DEGRADED,
  /** No majority of the voters responds, so writes fail. */
  @JsonProperty("QuorumLost")
  QUORUM_LOST,
  /** The cluster is scaled to zero, or is waking up. It keeps its volumes and its membership. */
  @JsonProperty("Hibernated")
  HIBERNATED
}
