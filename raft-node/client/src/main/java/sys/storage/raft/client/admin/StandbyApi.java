package sys.storage.raft.client.admin;

import sys.storage.raft.client.Answer;

/** The admin calls that make a cluster a standby or a primary. Each call is idempotent. */
public interface StandbyApi {
  /** Stores or deletes the primary's endpoints and credentials. Call this on every voter. */
  Answer<AdminResult.Standby> setPrimaryAccess(AdminRequest.SetPrimaryAccess request);

  /** Makes the cluster a standby. Call this on the leader. */
  Answer<AdminResult.Standby> follow(AdminRequest.Follow request);

  /** Starts the promotion of a standby, which the cluster completes. Call this on the leader. */
  Answer<AdminResult.Standby> promote(AdminRequest.Promote request);

  /**
   * Hands a person's confirmation to the leader, whose status then shows its effect. Needs feature
   * level 13.
   */
  Answer<AdminResult.Standby> confirm(AdminRequest.Confirm request);
}
