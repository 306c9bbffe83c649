package sys.storage.raft.core;

import java.util.Optional;
import java.util.Set;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;

/** Everything that can happen to a {@link RaftCore}. */
public sealed interface Event {

  /**
   * Advances the clock. Timeouts are checked after all events of the turn, so messages that were
   * queued during a pause are processed before a timeout fires. Start every turn with a tick,
   * because the leader's lease is only as accurate as the latest tick.
   *
   * @param nowNanos a monotonic clock with any origin; a value before the latest one is ignored
   * @param wallNanos a clock with any origin that keeps running while the machine is suspended,
   *     which some monotonic clocks do not; it may be adjusted at any time
   * @param lateNanos how late this turn began for lack of CPU time; messages from peers are then
   *     late as well
   */
  record Tick(long nowNanos, long wallNanos, long lateNanos) implements Event {}

  record Received(Message message) implements Event {}

  /**
   * Every {@link PersistBatch} up to and including this number is durable. Batches are written in
   * order, so the number says exactly which log and vote is on disk, whatever was truncated in
   * between (no ABA race).
   */
  record Persisted(long batchNumber) implements Event {}

  /**
   * A received snapshot failed its checks when its last chunk was written. The rest of the batch
   * counts as written. This event precedes the {@link Persisted} of its batch.
   */
  record SnapshotRefused(long snapshotIndex, String reason) implements Event {}

  /** The state machine's own snapshot is durable: the log up to it may be compacted. */
  record SnapshotSaved(SnapshotMetadata snapshot) implements Event {}

  /**
   * The volume has no space for the entries up to this index. The core drops those that the newest
   * snapshot covers, even if a peer still needs them.
   */
  record LogTooLarge(long upTo) implements Event {}

  /**
   * The leader has reported, outside the Raft messages, that it executed an entry. If this node has
   * an entry with that index and term, all earlier entries match the leader's (Log Matching; paper,
   * section 5.3) and are committed. The node then need not wait for the next message with the
   * commit index.
   */
  record KnownCommitted(long index, long term) implements Event {}

  /** The state machine has executed everything up to this index. */
  record Applied(long index) implements Event {}

  /**
   * A client's command. Answered by {@link Reply.Proposed} or {@link Reply.Refused}. The outcome is
   * known when the proposed index is applied. If the applied entry has the proposed term, it is
   * this command. Otherwise the command was never committed.
   *
   * @param requestId chosen by the caller, returned in the reply
   * @param kind the kind of entry that the state machine is to execute
   * @param essential whether this is a small internal command, such as the expiry of a lease, which
   *     is accepted even when clients overload the leader
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  record Propose(long requestId, Entry.Kind kind, byte[] payload, boolean essential)
      implements Event {}

  /**
   * A linearizable read (ReadIndex), or one under the leader's lease. Answered by {@link
   * Reply.ReadReady} or {@link Reply.Refused}.
   */
  record Read(long requestId, boolean lease, Optional<Witness> witness) implements Event {

    public Read(long requestId, boolean lease) {
      this(requestId, lease, Optional.empty());
    }
  }

  /**
   * An operator's step. Answered by {@link Reply.MembershipDone} when the entry is committed, or by
   * {@link Reply.Refused}.
   *
   * @param expectedConfigurationIndex compare-and-set token: index of the effective configuration
   *     as the operator saw it
   * @param operatorEpoch fencing number of the operator; an older one is refused
   */
  record ChangeMembership(
      long requestId, MembershipChange change, long expectedConfigurationIndex, long operatorEpoch)
      implements Event {}

  /**
   * Makes this node use a list of voters instead of the configuration in its log. The reply is sent
   * once the list is durable. Only in {@link SafetyMode#UNSAFE_EARLY_VOTE}. Answered by {@link
   * Reply.MembershipDone} or by {@link Reply.Refused}.
   */
  record ImposePeers(long requestId, StaticPeers peers) implements Event {}

  /**
   * Hand leadership over. Answered by {@link Reply.TransferDone} when another leader is known, else
   * by {@link Reply.Refused}.
   *
   * @param target a voter; empty: the most caught-up voter of the incoming configuration other than
   *     this node
   */
  record TransferLeadership(long requestId, Optional<MemberId> target, long operatorEpoch)
      implements Event {}

  /**
   * Tells members that they were removed, until they acknowledge or a timeout expires. Ignored
   * unless this node is the leader and its effective configuration is committed. Members that are
   * still in the configuration are skipped.
   */
  record AnnounceRemoval(Set<MemberId> removed, long operatorEpoch) implements Event {}

  /** The transport lost or refused a connection to the peer: what was in flight may be lost. */
  record PeerUnreachable(MemberId peer) implements Event {}
}
