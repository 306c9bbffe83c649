package sys.storage.raft.core;

import static sys.storage.raft.core.message.Message.Heartbeat.NO_ROUND;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.RaftLog;
import sys.storage.raft.core.log.SnapshotReader;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.core.quorum.Quorum;
import sys.storage.raft.core.replication.CatchUp;
import sys.storage.raft.core.replication.Progress;

/** Replicates the log to the other members, and counts their acknowledgements. */
final class Replication {

  /** A probe is repeated until it is answered, so a larger one goes without its entries. */
  private static final int MAX_PROBE_BYTES = 4 << 10;

  private static final int LARGE_APPEND_BYTES = 64 << 10;
  private static final int MAX_UNANSWERED_ROUNDS = 256;

  private final Node node;
  private final Safeguard safeguard;
  private final SnapshotSending snapshots;
  private final TreeMap<MemberId, Peer> peers = new TreeMap<>();
  private final long startedNanos;
  private Quorum quorum;

  /** Cached result of {@link #promisedNanos} and its round, which is {@code NO_ROUND} if unset. */
  private long promisedNanos;

  private long promisedRound = NO_ROUND;

  Replication(Node node, Safeguard safeguard, SnapshotReader reader) {
    this.node = node;
    this.safeguard = safeguard;
    this.snapshots = new SnapshotSending(node, reader);
    this.startedNanos = node.now();
    this.quorum = Quorum.of(node.configuration());
    track(node.configuration());
  }

  /** Replicates to exactly the members of a configuration that has just taken effect. */
  void track(Configuration configuration) {
    quorum = Quorum.of(configuration);
    promisedRound = NO_ROUND;
    peers.keySet().retainAll(configuration.members());
    for (MemberId member : configuration.members()) {
      if (!member.equals(node.self)) {
        peers.computeIfAbsent(member, this::newPeer);
      }
    }
  }

  private Peer newPeer(MemberId member) {
    return new Peer(
        member,
        new Progress(
            node.log.lastIndex(),
            node.options.maxInflightMessages(),
            node.options.maxInflightBytes()),
        new CatchUp(node.options.electionTimeoutNanos()));
  }

  // Responses from peers.

  /** Returns the sender if it is a tracked peer, and records the contact. */
  Optional<Peer> heard(Message message) {
    Optional<Peer> peer = Optional.ofNullable(peers.get(message.envelope().from()));
    peer.ifPresent(known -> known.progress.heard(node.now()));
    return peer;
  }

  void onAppendResponse(Message.AppendResponse response) {
    heard(response)
        .ifPresent(peer -> {
          if (response.accepted()) {
            accepted(peer, response.matchIndex());
          } else {
            rejected(peer, response);
          }
        });
  }

  private void accepted(Peer peer, long match) {
    if (match > node.log.lastIndex()) {
      throw new InvariantViolation(
          "%s reports entry %d, but its leader's log ends at %d"
              .formatted(peer.member, match, node.log.lastIndex()));
    }
    if (peer.progress.state() == Progress.State.SNAPSHOT
        && (match + 1 >= node.log.firstIndex() || peer.holdsSnapshot(match))) {
      peer.leaveSnapshot();
    }
    if (match > peer.progress.match()) {
      peer.matchedNanos = node.now();
      peer.catchUp.moved(node.now());
    }
    peer.progress.accepted(match, node.now());
    if (match >= node.snapshot().index()
        && node.log.lastIndex() - match <= node.options.trailingEntries() / 2) {
      peer.catchUp.end(); // The log's usual tail covers the peer from here on.
    }
    if (node.tracer.isOn() && !node.configuration().isVoter(peer.member) && isCaughtUp(peer)) {
      node.tracer.step("CatchUp", peer.member);
    }
  }

  private void rejected(Peer peer, Message.AppendResponse response) {
    // The leader's log may show that the hint cannot match either. Then skip a whole term.
    long candidate =
        response.hintTerm() > 0
            ? node.log.lastIndexWithTermAtMost(response.hintIndex(), response.hintTerm())
            : response.hintIndex();
    safeguard.refusedBelowMatch(peer, response.rejectedIndex());
    peer.progress.rejected(response.rejectedIndex(), candidate + 1);
  }

  void onHeartbeatResponse(Message.HeartbeatResponse response) {
    heard(response)
        .ifPresent(peer -> {
          peer.progress.confirmed(
              response.readRound(), response.commit(), response.promisedNanos());
          peer.progress.resumeProbe();
          if (!peer.hasDataOnTheLink()) {
            peer.catchUp.heartbeatAnswered(node.now());
          }
          // Without this an idle cluster would never notice a lost append (braft #292).
          boolean stuck =
              peer.progress.isStuck(
                  node.log.lastIndex(), node.now(), node.options.heartbeatIntervalNanos());
          if (stuck) {
            sendEmptyAppend(peer);
          }
        });
  }

  void onSnapshotChunkResponse(Message.SnapshotChunkResponse response) {
    heard(response)
        .ifPresent(peer -> {
          if (response.installed()) {
            accepted(peer, response.snapshotIndex());
          } else {
            snapshots.answered(peer, response);
          }
        });
  }

  void onUnreachable(MemberId member) {
    Peer peer = peers.get(member);
    if (peer == null) {
      return;
    }
    peer.catchUp.linkBroken(node.now());
    if (peer.progress.state() == Progress.State.REPLICATE) {
      peer.progress.becomeProbe();
      peer.progress.pauseProbe(); // until a heartbeat comes through
    }
  }

  // Messages to peers.

  void sendHeartbeats(long readRound) {
    for (Peer peer : peers.values()) {
      if (skipsRound(peer, readRound)) {
        continue;
      }
      sendHeartbeat(peer, readRound);
      peer.sentRound = readRound;
      peer.sentRoundNanos = node.now();
      noteUnheardCommit(peer);
    }
  }

  private void noteUnheardCommit(Peer peer) {
    peer.unheardCommit = peer.progress.match() < node.commit() ? node.commit() : 0;
  }

  /** Sends the commit index as soon as the member holds that entry, because a read waits there. */
  void tellCommit(MemberId member) {
    peer(member)
        .ifPresent(peer -> {
          if (lacksCommit(peer)) {
            sendHeartbeat(peer, NO_ROUND);
          }
          noteUnheardCommit(peer);
        });
  }

  /**
   * Reads can start thousands of rounds per second. Behind a large message on a slow link, their
   * heartbeats would overflow the link's queue, and data would be dropped with them.
   */
  private boolean skipsRound(Peer peer, long round) {
    return round - peer.progress.acknowledgedRound() > MAX_UNANSWERED_ROUNDS
        && node.now() - peer.sentRoundNanos < heartbeatIntervalNanos() / 4;
  }

  /**
   * The heartbeat interval that suits the follower with the shortest election timeout. While the
   * setting is changed, that timeout may be shorter than this leader's own heartbeat interval.
   */
  long heartbeatIntervalNanos() {
    long interval = node.options.heartbeatIntervalNanos();
    long heartbeatsInTimeout = node.options.electionTimeoutNanos() / interval;
    for (Peer peer : peers.values()) {
      long timeout = peer.progress.promisedNanos(NO_ROUND);
      if (timeout > 0) {
        interval = Math.min(interval, timeout / heartbeatsInTimeout);
      }
    }
    return interval;
  }

  private void sendHeartbeat(Peer peer, long readRound) {
    long commit = Math.min(peer.progress.match(), node.commit());
    peer.toldCommit = commit;
    node.turn.send(new Message.Heartbeat(node.to(peer.member), commit, readRound));
  }

  /**
   * Sends each peer the entries that it lacks, as far as its window allows. A peer that still
   * lacked committed entries at the last heartbeat gets the commit index as soon as it acknowledges
   * them, because a read may wait there. {@link CommitNews} serves the other peers.
   */
  void sendAppends() {
    for (Peer peer : peers.values()) {
      sendAppends(peer);
    }
  }

  private void sendAppends(Peer peer) {
    Progress progress = peer.progress;
    long last = node.log.lastIndex();
    while (progress.canSend()
        && (progress.next() <= last || progress.state() == Progress.State.PROBE)) {
      if (!isInLog(progress.next())) {
        if (isActive(peer)) {
          snapshots.begin(peer);
        } else {
          progress.pauseProbe();
        }
        break;
      }
      sendAppend(
          peer,
          progress.next() <= last
              ? node.log.entries(progress.next(), last, node.options.maxMessageBytes())
              : List.of());
    }
    if (peer.unheardCommit > 0 && progress.match() >= peer.unheardCommit) {
      peer.unheardCommit = 0;
      sendHeartbeat(peer, NO_ROUND);
    }
    snapshots.send(peer);
  }

  /** Whether the log still has the entry at this index and the term of the entry before it. */
  private boolean isInLog(long next) {
    return next >= node.log.firstIndex() && node.log.termAt(next - 1) != RaftLog.UNKNOWN_TERM;
  }

  /** Sends an empty append, whose response shows whether the earlier appends have arrived. */
  private void sendEmptyAppend(Peer peer) {
    if (isInLog(peer.progress.next())) {
      sendAppend(peer, List.of());
    } else {
      peer.progress.becomeProbe(); // compacted meanwhile
    }
  }

  private void sendAppend(Peer peer, List<Entry> entries) {
    long previous = peer.progress.next() - 1;
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += entry.size();
    }
    if (bytes > MAX_PROBE_BYTES && peer.progress.state() == Progress.State.PROBE) {
      peer.leastCaughtUpMatch = previous + entries.size();
      sendAppend(peer, List.of());
      return;
    }
    node.turn.send(
        new Message.AppendRequest(
            node.to(peer.member), previous, node.log.termAt(previous), node.commit(), entries));
    if (!entries.isEmpty()) {
      peer.unheardCommit = 0;
      peer.dataSent();
      peer.largeBacklog |= bytes > LARGE_APPEND_BYTES && previous < peer.initialLastIndex;
    }
    peer.toldCommit = Math.min(previous + entries.size(), node.commit());
    peer.progress.sent(previous + entries.size(), bytes, node.now());
  }

  // What a quorum has acknowledged.

  /** The last index that is durable at a quorum. This node counts only what is on its own disk. */
  long committedIndex() {
    return quorum.committedIndex(member ->
        member.equals(node.self) ? node.durability.durableIndex() : progressOf(member).match());
  }

  /** The last index that is durable at a quorum without this node. */
  long indexHeldByOthers() {
    return quorum.committedIndex(
        member -> member.equals(node.self) ? 0 : progressOf(member).match());
  }

  /** Whether the active peers are a quorum without this node. */
  boolean areOthersAQuorum() {
    return quorum.committedIndex(member -> peer(member).filter(this::isActive).isPresent() ? 1 : 0)
        == 1;
  }

  /** Whether this node and one other member are a quorum. */
  boolean isQuorumWith(MemberId other) {
    return quorum.committedIndex(member -> member.equals(node.self) || member.equals(other) ? 1 : 0)
        == 1;
  }

  /** The latest round that a quorum has confirmed. This node counts only if it is a voter. */
  long confirmedRound(long latestRound) {
    return quorum.committedIndex(
        member -> member.equals(node.self) ? latestRound : progressOf(member).acknowledgedRound());
  }

  /**
   * How long after a confirmed round a quorum has promised not to vote for another candidate. Each
   * member promises its own election timeout, and these may differ while the setting is changed.
   */
  long promisedNanos(long round) {
    if (round != promisedRound) {
      long own = node.options.electionTimeoutNanos();
      promisedRound = round;
      promisedNanos =
          quorum.committedIndex(
              member -> member.equals(node.self) ? own : progressOf(member).promisedNanos(round));
    }
    return promisedNanos;
  }

  /** When a quorum was last heard from. The start of the term counts as contact. */
  long quorumContactNanos() {
    return quorum.committedIndex(member ->
        member.equals(node.self)
            ? node.now()
            : Math.max(startedNanos, progressOf(member).contactNanos()));
  }

  private Progress progressOf(MemberId member) {
    Peer peer = peers.get(member);
    if (peer == null) {
      throw new InvariantViolation("voter " + member + " is not tracked by its leader");
    }
    return peer.progress;
  }

  // The state of individual peers.

  Optional<Peer> peer(MemberId member) {
    return Optional.ofNullable(peers.get(member));
  }

  boolean isActive(Peer peer) {
    long contact = peer.progress.contactNanos();
    return contact > 0 && node.now() - contact < node.options.electionTimeoutNanos();
  }

  /** Whether a peer holds committed entries but has not been sent their commit index. */
  boolean hasNews() {
    for (Peer peer : peers.values()) {
      if (lacksCommit(peer)) {
        return true;
      }
    }
    return false;
  }

  private boolean lacksCommit(Peer peer) {
    return peer.toldCommit < Math.min(peer.progress.match(), node.commit());
  }

  /** Sends the commit index to the peers that hold committed entries and have not been sent it. */
  void sendNews() {
    for (Peer peer : peers.values()) {
      if (lacksCommit(peer)) {
        sendHeartbeat(peer, NO_ROUND);
      }
    }
  }

  /**
   * Whether the peer may become a voter: it is active, and its durable log is nearly complete. It
   * must also have accepted an append, because in a short log even an empty peer is within the
   * limit. A few large entries are within the limit too, but may need minutes on a slow link.
   */
  boolean isCaughtUp(Peer peer) {
    return isActive(peer)
        && peer.progress.state() == Progress.State.REPLICATE
        && peer.progress.match() >= peer.leastCaughtUpMatch
        && (!peer.largeBacklog || peer.progress.match() >= peer.initialLastIndex)
        && peer.progress.match() >= node.log.lastIndex() - node.options.promotionLagEntries();
  }

  /** The incoming voter that is alive and has the most of the log. Among equals, the fastest. */
  Optional<MemberId> mostCaughtUpVoter() {
    return peers.values().stream()
        .filter(peer -> node.configuration().voters().contains(peer.member) && isActive(peer))
        .max(
            Comparator.<Peer>comparingLong(peer -> peer.progress.match())
                .thenComparingLong(peer -> -peer.matchedNanos))
        .map(peer -> peer.member);
  }

  boolean sendsSnapshots() {
    for (Peer peer : peers.values()) {
      if (peer.transfer.isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** The last index that all active peers hold. Compaction keeps later entries, up to a limit. */
  long slowestActiveMatch() {
    return peers.values().stream()
        .filter(this::isActive)
        .mapToLong(Peer::needsLogAfter)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** The index after which the log is kept for peers that catch up from a snapshot. */
  long keptForCatchUps() {
    return peers.values().stream()
        .filter(this::keepsLogFor)
        .mapToLong(Peer::needsLogAfter)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private boolean keepsLogFor(Peer peer) {
    return peer.catchUp.isMoving() && peer.needsLogAfter() + 1 >= node.log.firstIndex();
  }

  List<CoreStatus.PeerStatus> status() {
    // This runs several times per write, and a stream is slow until the JVM has optimized it.
    var all = new ArrayList<CoreStatus.PeerStatus>(peers.size());
    for (Peer peer : peers.values()) {
      all.add(status(peer));
    }
    return List.copyOf(all);
  }

  private CoreStatus.PeerStatus status(Peer peer) {
    Progress progress = peer.progress;
    return new CoreStatus.PeerStatus(
        peer.member,
        switch (progress.state()) {
          case PROBE -> CoreStatus.Replication.PROBE;
          case REPLICATE -> CoreStatus.Replication.REPLICATE;
          case SNAPSHOT -> CoreStatus.Replication.SNAPSHOT;
        },
        progress.match(),
        progress.knownCommit(),
        isActive(peer),
        isCaughtUp(peer),
        progress.contactNanos() == 0 ? -1 : node.now() - progress.contactNanos(),
        keepsLogFor(peer) ? OptionalLong.of(peer.needsLogAfter()) : OptionalLong.empty(),
        peer.transfer.map(transfer ->
            new CoreStatus.Transfer(
                transfer.acknowledged(),
                transfer.snapshot().sizeBytes(),
                peer.catchUp.isMoving() ? transfer.measuredBytesPerSecond(node.now()) : 0,
                peer.catchUp.attempts())));
  }
}
