package sys.storage.raft.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Serves linearizable reads without a log entry (dissertation, section 6.4). In one round of
 * heartbeats, a quorum confirms that this node was still the leader when the round began. That
 * confirms every read that arrived before the round. The same rounds renew the lease (section
 * 6.4.1).
 */
final class Reads {

  private final Node node;
  private final Replication replication;

  /** Ids of the reads that wait for the next round. */
  private List<Long> waiting = new ArrayList<>();

  private final ArrayDeque<Round> open = new ArrayDeque<>();
  private long latestRound;
  private Optional<Round> confirmed = Optional.empty();
  private boolean leaseSurrendered;

  Reads(Node node, Replication replication) {
    this.node = node;
    this.replication = replication;
  }

  /**
   * @param leads whether an entry of this term is committed; before that this node does not know
   *     what is committed (section 6.4, step 1)
   */
  void onRead(long requestId, boolean lease, Optional<Witness> witness, boolean leads) {
    if (lease && leads && isLeaseValid()) {
      node.turn.reply(new Reply.ReadReady(requestId, node.commit()));
    } else if (leads && witness.isPresent() && confirms(witness.get())) {
      node.turn.reply(new Reply.ReadReady(requestId, node.commit()));
      replication.tellCommit(witness.get().member());
    } else {
      waiting.add(requestId);
    }
  }

  private boolean confirms(Witness witness) {
    return witness.term() == node.term() && replication.isQuorumWith(witness.member());
  }

  boolean isWaiting() {
    return !waiting.isEmpty();
  }

  /**
   * Starts a heartbeat round. It includes the waiting reads if an entry of this term is committed.
   */
  void beginRound(boolean leads) {
    List<Long> requests = List.of();
    if (leads) {
      requests = waiting;
      waiting = new ArrayList<>();
    }
    latestRound++;
    open.add(new Round(latestRound, node.now(), node.wall(), node.commit(), requests));
    replication.sendHeartbeats(latestRound);
    onConfirmation();
  }

  /**
   * Answers the reads of all rounds that a quorum has confirmed by now, after a peer has answered.
   */
  void onConfirmation() {
    long confirmedNumber = replication.confirmedRound(latestRound);
    while (!open.isEmpty() && open.getFirst().number <= confirmedNumber) {
      Round round = open.removeFirst();
      confirmed = Optional.of(round);
      for (long requestId : round.requests) {
        node.turn.reply(new Reply.ReadReady(requestId, round.readIndex));
      }
    }
  }

  /**
   * Whether the lease guarantees that no other node can be leader yet. The lease starts when the
   * confirmed round was <em>sent</em>, because the receivers' promises not to vote start later than
   * that. The lease lasts as long as those promises, minus the allowed clock drift.
   *
   * <p>A monotonic clock may stop while the machine is suspended, and the others may elect a leader
   * meanwhile. The wall clock must therefore agree with the monotonic clock. Adjusting the wall
   * clock costs one heartbeat round.
   */
  boolean isLeaseValid() {
    return !leaseSurrendered && confirmed.filter(this::isRecent).isPresent();
  }

  private boolean isRecent(Round round) {
    double length =
        Math.min(node.options.electionTimeoutNanos(), replication.promisedNanos(round.number));
    double drift = length * node.options.leaseDriftFraction();
    long passed = node.now() - round.sentNanos;
    long passedOnWall = node.wall() - round.sentWallNanos;
    return Math.max(passed, passedOnWall) < length - drift
        && Math.abs(passedOnWall - passed) <= drift;
  }

  /**
   * Gives up the lease for the rest of this term. The target of a transfer campaigns despite the
   * lease, and a delayed message can make it do so even after the transfer was aborted (etcd
   * #12704).
   */
  void surrenderLease() {
    leaseSurrendered = true;
  }

  void refuseAll() {
    var refusal = new Refusal.NotLeader(node.leader());
    for (Round round : open) {
      round.requests.forEach(requestId -> node.turn.refuse(requestId, refusal));
    }
    waiting.forEach(requestId -> node.turn.refuse(requestId, refusal));
  }

  private record Round(
      long number, long sentNanos, long sentWallNanos, long readIndex, List<Long> requests) {}
}
