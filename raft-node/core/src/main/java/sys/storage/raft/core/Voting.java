package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/**
 * Answers vote and pre-vote requests. The candidate's configuration decides whose votes count. A
 * learner may therefore grant a vote, and so may a node that does not know the candidate
 * (dissertation, section 4.2.2).
 */
final class Voting {

  private final Node node;
  private final Roles roles;

  Voting(Node node, Roles roles) {
    this.node = node;
    this.roles = roles;
  }

  void onPreVote(Message.PreVoteRequest request) {
    MemberId candidate = request.envelope().from();
    long requestedTerm = request.envelope().term();
    boolean granted =
        requestedTerm > node.term()
            && !node.isLeaseRunning()
            && node.log.isUpToDate(request.lastTerm(), request.lastIndex());
    // A rejection carries our term, which the candidate adopts if it is higher. Otherwise a member
    // with the highest term and a member with the best log would reject each other forever
    // (openraft #1796).
    node.turn.sendHypothetical(
        new Message.PreVoteResponse(node.to(candidate), granted, requestedTerm));
  }

  void onVote(Message.VoteRequest request) {
    MemberId candidate = request.envelope().from();
    long requestedTerm = request.envelope().term();
    // The lease holds even if this node has since seen a higher term, because the leader may not
    // know of that term.
    boolean leased = node.isLeaseRunning() && !request.leaderTransfer();
    if (requestedTerm > node.term()) {
      if (leased) {
        return; // do not adopt the term either: the leader is alive
      }
      roles.becomeFollower(requestedTerm, Optional.empty());
    }
    boolean free =
        node.vote().map(candidate::equals).orElse(node.leader().isEmpty() && !leased)
            && requestedTerm == node.term();
    if (free && node.log.isUpToDate(request.lastTerm(), request.lastIndex())) {
      node.voteFor(candidate);
      node.tracer.step("Vote", candidate);
      if (roles.current() instanceof Follower follower) {
        follower.restartTimeout();
      }
      node.turn.sendWhenDurable(new Message.VoteResponse(node.to(candidate), true));
    } else {
      node.turn.send(new Message.VoteResponse(node.to(candidate), false));
    }
  }
}
