package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;

/**
 * Checks the addressee and the term of each message, and dispatches it to its handler (paper,
 * section 5.1).
 */
final class Inbox {

  private final Node node;
  private final LogChanges log;
  private final Safeguard safeguard;
  private final Roles roles;
  private final Voting voting;
  private final AppendHandler following;
  private final SnapshotReceiver snapshots;

  Inbox(Node node, LogChanges log, Roles roles, SnapshotReceiver snapshots) {
    this.node = node;
    this.log = log;
    this.safeguard = log.safeguard();
    this.roles = roles;
    this.voting = new Voting(node, roles);
    this.following = new AppendHandler(node, log);
    this.snapshots = snapshots;
  }

  void receive(Message message) {
    Envelope envelope = message.envelope();
    if (!node.isOfThisCluster(envelope)) {
      refuse("cluster " + envelope.clusterId(), message);
    } else if (!envelope.to().equals(node.self)) {
      refuse("meant for " + envelope.to() + ", this is " + node.self, message);
    } else if (envelope.from().equals(node.self)) {
      refuse(
          "another process has the identity of this member: its data directory was copied",
          message);
    } else if (message instanceof Message.Removed removed) {
      onRemoved(removed);
    } else if (roles.current().role() != Role.RETIRED && isOfThisTerm(message)) {
      dispatch(message);
    }
  }

  /** See {@link Event.KnownCommitted}. */
  void learnCommitted(long index, long term) {
    if (!node.isInstalling() && node.log.matches(index, term)) {
      log.commitTo(index);
    }
  }

  private void refuse(String reason, Message message) {
    node.turn.notice(
        new Notice.MessageRefused(
            "%s from %s: %s"
                .formatted(message.getClass().getSimpleName(), message.envelope().from(), reason)));
  }

  /**
   * Adopts a higher term or answers a lower one. Returns whether the message still needs handling.
   */
  private boolean isOfThisTerm(Message message) {
    return switch (message) {
      // These messages do not carry the sender's current term, or their handlers check the term.
      case Message.PreVoteRequest unused -> true;
      case Message.VoteRequest unused -> true;
      case Message.RemovedResponse unused -> true;
      case Message.AppendRequest unused -> isOfLeader(message.envelope());
      case Message.Heartbeat unused -> isOfLeader(message.envelope());
      case Message.SnapshotChunk unused -> isOfLeader(message.envelope());
      case Message.TimeoutNow unused -> isCurrent(message);
      case Message.PreVoteResponse unused -> isCurrent(message);
      case Message.VoteResponse unused -> isCurrent(message);
      case Message.AppendResponse unused -> isCurrent(message);
      case Message.HeartbeatResponse unused -> isCurrent(message);
      case Message.SnapshotChunkResponse unused -> isCurrent(message);
      case Message.Removed unused -> isCurrent(message);
    };
  }

  /** Adopts a higher term. Returns whether the message still needs handling. */
  private boolean isCurrent(Message message) {
    long term = message.envelope().term();
    if (term > node.term()) {
      roles.becomeFollower(term, Optional.empty());
    }
    return term == node.term() || message instanceof Message.PreVoteResponse;
  }

  /** Accepts the sender as leader, unless its term is outdated. */
  private boolean isOfLeader(Envelope envelope) {
    if (envelope.term() < node.term()) {
      // This response tells the old leader our term, so it steps down. Otherwise a node that
      // returns from a partition with a higher term could never rejoin, because pre-vote keeps it
      // from campaigning.
      node.turn.send(new Message.HeartbeatResponse(node.to(envelope.from()), 0, 0, 0));
      return false;
    }
    boolean otherLeader =
        envelope.term() == node.term()
            && node.leader().isPresent()
            && !node.leader().get().equals(envelope.from());
    if (otherLeader) {
      safeguard.secondLeader(envelope.from());
      roles.becomeFollower(node.term(), Optional.empty());
    }
    if (envelope.term() > node.term()
        || node.leader().isEmpty()
        || roles.current().role() != Role.FOLLOWER) {
      roles.becomeFollower(envelope.term(), Optional.of(envelope.from()));
    }
    node.heardFromLeader();
    if (roles.current() instanceof Follower follower) {
      follower.restartTimeout();
    }
    return true;
  }

  private void dispatch(Message message) {
    switch (message) {
      case Message.PreVoteRequest request -> voting.onPreVote(request);
      case Message.VoteRequest request -> voting.onVote(request);
      case Message.AppendRequest request -> following.onAppend(request);
      case Message.Heartbeat heartbeat -> {
        following.onHeartbeat(heartbeat);
        if (roles.current() instanceof Follower follower) {
          follower.onHeartbeat();
        }
      }
      case Message.SnapshotChunk chunk -> snapshots.onChunk(chunk);
      case Message.TimeoutNow timeoutNow -> onTimeoutNow(timeoutNow);
      case Message.PreVoteResponse response -> {
        if (roles.current() instanceof PreCandidate candidate) {
          candidate.onResponse(response);
        }
      }
      case Message.VoteResponse response -> {
        if (roles.current() instanceof Candidate candidate) {
          candidate.onResponse(response);
        }
      }
      case Message.AppendResponse response -> {
        if (roles.current() instanceof Leader leader) {
          leader.replication().onAppendResponse(response);
        }
      }
      case Message.HeartbeatResponse response -> {
        if (roles.current() instanceof Leader leader) {
          leader.onHeartbeatResponse(response);
        }
      }
      case Message.SnapshotChunkResponse response -> {
        if (roles.current() instanceof Leader leader) {
          leader.replication().onSnapshotChunkResponse(response);
        }
      }
      case Message.RemovedResponse response -> {
        if (roles.current() instanceof Leader leader) {
          leader.removals().onResponse(response);
        }
      }
      case Message.Removed removed -> onRemoved(removed);
    }
  }

  private void onTimeoutNow(Message.TimeoutNow timeoutNow) {
    boolean fromLeader = node.leader().filter(timeoutNow.envelope().from()::equals).isPresent();
    if (fromLeader && node.mayCampaign()) {
      roles.becomeCandidate(true);
    }
  }

  /**
   * Handles a removal notice regardless of the sender's term, because a committed removal stays
   * valid. Only a newer configuration in this node's log can have added the node again.
   */
  private void onRemoved(Message.Removed removed) {
    if (roles.current().role() != Role.RETIRED) {
      if (removed.configuration().contains(node.self)
          || node.effective().index() > removed.configurationIndex()) {
        return;
      }
      roles.retire(removed.configurationIndex());
      node.tracer.step("LeaveJoint", removed.configurationIndex());
    }
    node.turn.sendWhenDurable(
        new Message.RemovedResponse(
            node.to(removed.envelope().from()), removed.configurationIndex()));
  }
}
