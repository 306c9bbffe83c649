package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * The only point at which the unsafe modes differ from the safe one. A safeguard defines which
 * guarantees of the protocol a node relies on, and how the node reacts when one is violated.
 */
interface Safeguard {

  static Safeguard of(Node node) {
    return node.options.safetyMode() == SafetyMode.SAFE
        ? new StrictSafeguard(node)
        : new LooseSafeguard(node);
  }

  /** The refusal, if the safety mode does not allow this kind of membership change. */
  Optional<Refusal> objection(MembershipChange change);

  /** Whether a member that has confirmed its removal may be added again. */
  boolean mayReturn();

  /** Called when the leader's entry differs from an entry that is committed on this node. */
  void conflict(long index, String text);

  /** Called before the log is truncated from this index on. */
  void truncating(long fromIndex);

  /**
   * Called when a second leader appears in one term. This node then drops the leader that it knew.
   */
  void secondLeader(MemberId other);

  /** Called when the leader's commit index is beyond the local log. Returns the index to commit. */
  long commitBeyondLog(long index);

  /**
   * The index that a follower may acknowledge after an append.
   *
   * @param last index up to which the append has proved that the logs are equal
   */
  long confirmable(long last);

  /** Whether everything that a snapshot holds is in this node's log. */
  boolean holds(SnapshotMetadata snapshot);

  /** The state machine has saved a snapshot that does not fit the log. */
  void snapshotOutsideLog(String text);

  /**
   * Called when a peer rejects an append, possibly at an index that it had already acknowledged.
   */
  void refusedBelowMatch(Peer peer, long rejectedIndex);
}
