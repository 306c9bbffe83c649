package sys.storage.raft.node.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.ReadResult;

/** The way from a member to its leader, which may be the member itself. No method blocks. */
public interface LeaderAccess {

  /**
   * Returns whether {@link #execute} and {@link #position} can be used: the member leads or is
   * connected to the leader. If not, starts connecting.
   */
  boolean isReady(RaftMember member);

  /**
   * Has the leader replicate and execute a command.
   *
   * @param command includes its user if authentication is enabled
   * @param sender runs the write to a remote leader; all commands queued by then share a frame
   */
  CompletableFuture<CommandResult> execute(RaftMember member, byte[] command, Executor sender);

  /**
   * Asks the leader for the read index, which a linearizable read must wait for.
   *
   * @param lease whether the leader may rely on its lease instead of confirming its leadership with
   *     a quorum
   * @return {@link ReadResult.Ready} with an index that this member may not have executed yet
   */
  CompletableFuture<ReadResult> position(RaftMember member, boolean lease);

  /** Returns whether {@link #renew} can be used. */
  boolean forwardsRenewals(RaftMember member);

  /**
   * Has a remote leader renew a lease; see {@link Renewals}.
   *
   * @param sender runs the write to the leader; all renewals queued by then share a frame
   */
  CompletableFuture<CommandResult> renew(RaftMember member, byte[] renewal, Executor sender);

  /** Sets what this member does, as the leader, with the renewals that other members send. */
  void answerRenewals(Renewals renewals);

  /**
   * Returns whether a remote leader has recently reported that it executes a long command, and asks
   * the leader again. Never blocks. A follower cannot infer the answer from its own work, because
   * the leader may need much longer for the same command.
   */
  boolean leaderExecutesLong(RaftMember member);

  /** Has a remote leader log the id of a request that this member forwards next. */
  void announce(RaftMember member, String requestId);
}
