package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.RaftLog;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * The safeguard of the unsafe modes. It records a protocol violation, and continues as a node
 * without such checks would. The current leader's entry wins, and the state machine keeps what it
 * has executed. This safeguard does not rely on guarantees that the mode breaks.
 *
 * <p>The node must continue, or a demonstration would end before a client sees any effect. Relying
 * on a broken guarantee would cause a second fault, and hide which rule was to blame. A follower
 * therefore confirms only what the last append proved to match, instead of all that it has
 * committed. The node still stops at a conflict in the compacted part of its log, where nothing is
 * left to compare.
 */
final class LooseSafeguard implements Safeguard {

  private final Node node;

  /** The highest index that was once committed, even if the log now has other entries there. */
  private long onceCommitted;

  LooseSafeguard(Node node) {
    this.node = node;
  }

  @Override
  public Optional<Refusal> objection(MembershipChange change) {
    return node.log.isImposed()
        ? Optional.of(
            new Refusal.Illegal(
                "this member's voters are a static list, which the log cannot change: impose another list instead"))
        : objection(change, node.options.safetyMode());
  }

  static Optional<Refusal> objection(MembershipChange change, SafetyMode mode) {
    boolean unknown =
        change instanceof MembershipChange.SkipJoint && mode != SafetyMode.UNSAFE_NO_JOINT;
    return unknown
        ? Optional.of(
            new Refusal.Illegal(
                "changing the voters without a joint configuration requires safety mode %s, but this member runs in mode %s"
                    .formatted(SafetyMode.UNSAFE_NO_JOINT.text(), mode.text())))
        : Optional.empty();
  }

  @Override
  public boolean mayReturn() {
    return node.options.safetyMode() == SafetyMode.UNSAFE_IDENTITY_REUSE;
  }

  @Override
  public void conflict(long index, String text) {
    if (index < node.log.firstIndex()) {
      throw new InvariantViolation(text + "; the log before it is compacted: replace this member");
    }
    report("conflicting commit: " + text);
    onceCommitted = Math.max(onceCommitted, node.commit());
    node.uncommitFrom(index);
  }

  @Override
  public void truncating(long fromIndex) {
    if (fromIndex <= onceCommitted) {
      report(
          "truncation below commit: entries %d to %d were committed here and are cut off"
              .formatted(fromIndex, onceCommitted));
      onceCommitted = 0;
    }
  }

  @Override
  public void secondLeader(MemberId other) {
    report(
        "two leaders in term %d: %s and %s"
            .formatted(node.term(), node.leader().orElseThrow(), other));
  }

  @Override
  public long commitBeyondLog(long index) {
    report(
        "lost log: entry %d is committed, but this member's log ends at %d"
            .formatted(index, node.log.lastIndex()));
    return node.log.lastIndex();
  }

  @Override
  public long confirmable(long last) {
    return last;
  }

  @Override
  public boolean holds(SnapshotMetadata snapshot) {
    if (node.log.matches(snapshot.index(), snapshot.term())) {
      return true;
    }
    if (snapshot.index() > node.commit()) {
      return false;
    }
    if (node.log.termAt(snapshot.index()) != RaftLog.UNKNOWN_TERM) {
      throw new InvariantViolation(
          "the leader's snapshot at %d and the entry committed here have different terms: replace this"
                  .formatted(snapshot.index())
              + " member");
    }
    return true;
  }

  /** Ignores the snapshot: it contains truncated entries, so the log cannot be compacted to it. */
  @Override
  public void snapshotOutsideLog(String text) {}

  /** Probes the peer again: it may have lost its log, or accepted another leader's entries. */
  @Override
  public void refusedBelowMatch(Peer peer, long rejectedIndex) {
    if (rejectedIndex <= peer.progress.match()) {
      peer.progress.forget(rejectedIndex);
    }
  }

  private void report(String text) {
    node.turn.notice(new Notice.Violation(text));
  }
}
