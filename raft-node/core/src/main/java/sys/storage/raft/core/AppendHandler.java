package sys.storage.raft.core;

import java.util.List;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.RaftLog;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.core.message.Message.AppendResponse;

/** Handles the leader's appends and heartbeats on a follower (paper, section 5.3). */
final class AppendHandler {

  private final Node node;
  private final LogChanges log;

  AppendHandler(Node node, LogChanges log) {
    this.node = node;
    this.log = log;
  }

  void onHeartbeat(Message.Heartbeat heartbeat) {
    if (!node.isInstalling()) {
      log.commitTo(heartbeat.commit());
    }
    if (heartbeat.readRound() == Message.Heartbeat.NO_ROUND) {
      return;
    }
    node.turn.send(
        new Message.HeartbeatResponse(
            node.to(heartbeat.envelope().from()),
            heartbeat.readRound(),
            node.commit(),
            node.options.electionTimeoutNanos()));
  }

  void onAppend(Message.AppendRequest request) {
    if (node.isInstalling()) {
      return; // the snapshot being installed covers these entries, or the leader resends them
    }
    if (!isWellFormed(request)) {
      node.turn.notice(
          new Notice.MessageRefused(
              "append from %s with entries out of order".formatted(request.envelope().from())));
      return;
    }
    long previous = request.previousIndex();
    long last = previous + request.entries().size();
    requireAgreementBelowCommit(request);
    if (previous >= node.commit() && !node.log.matches(previous, request.previousTerm())) {
      reject(request);
      return;
    }
    appendWhatIsNew(request.entries());
    // Commit only what this append proves to match the leader's log. Later entries may differ.
    log.commitTo(Math.min(request.commit(), last));
    accept(request.envelope(), log.safeguard().confirmable(last));
  }

  /**
   * Checks an append against the committed entries. Committed entries match the leader's (leader
   * completeness), so an append that starts before the commit index needs no other check. A
   * mismatch is a protocol violation.
   */
  private void requireAgreementBelowCommit(Message.AppendRequest request) {
    if (request.previousIndex() <= node.commit()) {
      requireAgreement(request.previousIndex(), request.previousTerm(), request.envelope());
    }
    for (Entry entry : request.entries()) {
      if (entry.index() > node.commit()) {
        return;
      }
      requireAgreement(entry.index(), entry.term(), request.envelope());
    }
  }

  private void requireAgreement(long index, long term, Envelope envelope) {
    long own = node.log.termAt(index);
    if (own != RaftLog.UNKNOWN_TERM && own != term) {
      log.safeguard()
          .conflict(
              index,
              "index %d is committed on this member with term %d, but leader %s of term %d has an entry of term %d there"
                  .formatted(index, own, envelope.from(), envelope.term(), term));
    }
  }

  private void appendWhatIsNew(List<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.index() <= node.log.lastIndex()) {
        // Truncate only on a conflict. Otherwise a delayed append would delete the entries of a
        // newer one.
        if (entry.index() <= node.commit() || node.log.matches(entry.index(), entry.term())) {
          continue;
        }
        log.truncate(entry.index());
      }
      node.append(entry);
    }
  }

  private void accept(Envelope request, long matchIndex) {
    node.tracer.step("Replicate", matchIndex);
    node.turn.sendWhenDurable(
        new AppendResponse(node.to(request.from()), true, matchIndex, 0, 0, 0));
  }

  /**
   * Rejects an append, with a hint of the last local entry that may match the leader's log. The
   * hint lets the leader skip a whole term at a time.
   */
  private void reject(Message.AppendRequest request) {
    long hint = node.log.lastIndexWithTermAtMost(request.previousIndex(), request.previousTerm());
    long hintTerm = Math.max(node.log.termAt(hint), 0);
    node.turn.send(
        new AppendResponse(
            node.to(request.envelope().from()), false, 0, request.previousIndex(), hint, hintTerm));
  }

  private static boolean isWellFormed(Message.AppendRequest request) {
    long index = request.previousIndex();
    long term = request.previousTerm();
    if (index < 0 || term < 0) {
      return false;
    }
    for (Entry entry : request.entries()) {
      index++;
      if (entry.index() != index || entry.term() < term) {
        return false;
      }
      term = entry.term();
    }
    return term <= request.envelope().term();
  }
}
