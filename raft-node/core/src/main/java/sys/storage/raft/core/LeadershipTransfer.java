package sys.storage.raft.core;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/**
 * Transfers leadership (dissertation, section 3.10). The leader refuses proposals, brings the
 * target up to date, and tells it to campaign immediately. The transfer is aborted after an
 * election timeout. This object outlives the leader role, because the outcome is known only when
 * the next leader is known.
 */
final class LeadershipTransfer {

  private final Node node;

  /** The request that waits for the outcome; empty if the leader began the transfer by itself. */
  private OptionalLong request = OptionalLong.empty();

  private long deadlineNanos;
  private Optional<MemberId> target = Optional.empty();
  private long nextSendNanos;

  LeadershipTransfer(Node node) {
    this.node = node;
  }

  /** The target of the transfer in progress. */
  Optional<MemberId> target() {
    return target;
  }

  void begin(long requestId, MemberId to) {
    request = OptionalLong.of(requestId);
    begin(to);
  }

  void begin(MemberId to) {
    deadlineNanos = node.now() + node.options.electionTimeoutNanos();
    target = Optional.of(to);
    nextSendNanos = node.now();
  }

  /**
   * On a leader: tells the target to campaign as soon as it has the whole log, and again at
   * heartbeat intervals.
   *
   * @return whether the target was told, and may therefore campaign despite the lease
   */
  boolean proceed(Replication replication) {
    Optional<Peer> ready =
        target
            .flatMap(replication::peer)
            .filter(peer -> peer.progress.match() == node.log.lastIndex());
    if (ready.isEmpty() || node.now() < nextSendNanos) {
      return false;
    }
    nextSendNanos = node.now() + node.options.heartbeatIntervalNanos();
    node.turn.send(new Message.TimeoutNow(node.to(ready.get().member)));
    return true;
  }

  /** On a leader: aborts the transfer when its deadline has passed, and returns whether it did. */
  boolean giveUpIfLate() {
    if (target.isEmpty() || node.now() < deadlineNanos) {
      return false;
    }
    String reason =
        "%s did not take over within %d ms: this member is still the leader"
            .formatted(target.get().name(), node.options.electionTimeoutNanos() / 1_000_000);
    request.ifPresent(id -> finish(new Reply.Refused(id, new Refusal.NotYet(reason))));
    target = Optional.empty();
    return true;
  }

  /** Records that this node has stepped down. The reply waits until the next leader is known. */
  void leadershipLost() {
    target = Optional.empty();
    deadlineNanos = node.now() + 2 * node.options.electionTimeoutNanos();
  }

  /**
   * After this node has stepped down, answers the request once a leader is known or time runs out.
   */
  void observeOutcome() {
    if (request.isEmpty() || target.isPresent()) {
      return;
    }
    long requestId = request.getAsLong();
    if (node.leader().filter(node.self::equals).isPresent()) {
      finish(
          new Reply.Refused(
              requestId, new Refusal.NotYet("this member was elected again: retry the transfer")));
    } else if (node.leader().isPresent()) {
      finish(new Reply.TransferDone(requestId, node.leader().get()));
    } else if (node.now() >= deadlineNanos) {
      finish(new Reply.Refused(requestId, new Refusal.LostLeadership(Optional.empty())));
    }
  }

  private void finish(Reply reply) {
    node.turn.reply(reply);
    request = OptionalLong.empty();
    target = Optional.empty();
  }
}
