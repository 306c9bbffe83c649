package sys.storage.raft.client.admin;

import sys.storage.raft.client.Answer;

/**
 * The admin API of one member. Every call is idempotent and conditional. Repeating a completed step
 * returns {@code alreadyDone}. A call with an outdated operator epoch or a different configuration
 * index is refused and changes nothing.
 *
 * <p>Thread-safe. Each call blocks until the response arrives or the client times out.
 */
public interface AdminApi {

  /**
   * Returns the member's view of the cluster.
   *
   * @param linearizable whether the member first confirms its leadership with a quorum round. In
   *     that case, the member must be the leader
   */
  Answer<NodeStatus> status(boolean linearizable);

  Answer<AdminResult.Changed> bootstrap(AdminRequest.Bootstrap request);

  Answer<AdminResult.Changed> addLearner(AdminRequest.AddLearner request);

  Answer<AdminResult.Changed> removeLearner(AdminRequest.RemoveLearner request);

  Answer<AdminResult.CatchUpProgress> catchUp(AdminRequest.CatchUp request);

  Answer<AdminResult.Changed> enterJoint(AdminRequest.EnterJoint request);

  Answer<AdminResult.Changed> commitNew(AdminRequest.CommitNew request);

  Answer<AdminResult.LeaveProgress> leaveJoint(AdminRequest.LeaveJoint request);

  Answer<AdminResult.Transferred> transferLeader(AdminRequest.TransferLeader request);

  Answer<AdminResult.SnapshotTaken> snapshot(AdminRequest.Snapshot request);

  /**
   * Restarts the member as the only voter of a new cluster. Use this call only if the majority is
   * permanently lost. Writes that only other members hold are lost.
   */
  Answer<AdminResult.NewCluster> forceNewCluster(AdminRequest.ForceNewCluster request);

  /** Makes a former member refuse all clients and peers, also after restarts. */
  Answer<AdminResult.Changed> fence(AdminRequest.Fence request);

  /** Sets the member's list of voters. Refused unless it was started with unsafe-early-vote. */
  Answer<AdminResult.Changed> unsafePeers(AdminRequest.UnsafePeers request);

  /** Switches to C(new) in one step. Refused unless the member was started with unsafe-no-joint. */
  Answer<AdminResult.Changed> unsafeConfiguration(AdminRequest.UnsafeConfiguration request);
}
