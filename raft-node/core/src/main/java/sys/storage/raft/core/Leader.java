package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.MembershipAdmission.Decision;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.ConfigurationEntry;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotReader;
import sys.storage.raft.core.message.Message;

/** Leads one term: takes requests, replicates, commits (paper, sections 5.3 and 5.4). */
final class Leader implements RoleState {

  private static final byte[] NO_PAYLOAD = {};

  private static final long SNAPSHOT_PACE_NANOS = 10_000_000;

  private final Node node;
  private final LogChanges log;
  private final Roles roles;
  private final Replication replication;
  private final CommitNews news;
  private final LeaderPace pace;
  private final Reads reads;
  private final Removals removals;
  private final MembershipAdmission admission;
  private final MembershipChanges changes;
  private final LeadershipTransfer transfer;

  /**
   * Index of the term's first, blank entry. Until it is committed, the commit index may be
   * outdated.
   */
  private final long blankIndex;

  private final long electedNanos;
  private final long logTimeAtElectionMillis;

  /** Size of the entries that are not committed yet, or not on the disk of this node. */
  private long unsettledBytes;

  private long settledIndex;
  private long nextHeartbeatNanos;

  private long silenceNanos;

  Leader(
      Node node,
      LogChanges log,
      Roles roles,
      SnapshotReader snapshots,
      LeadershipTransfer transfer) {
    this.node = node;
    this.log = log;
    this.roles = roles;
    this.transfer = transfer;
    this.replication = new Replication(node, log.safeguard(), snapshots);
    this.news = new CommitNews(node, replication);
    this.pace = new LeaderPace(node, replication);
    this.reads = new Reads(node, replication);
    this.removals = new Removals(node);
    this.admission = new MembershipAdmission(node, log.safeguard(), replication, removals);
    this.changes = new MembershipChanges(node, removals);
    this.blankIndex = node.log.lastIndex() + 1;
    this.electedNanos = node.now();
    this.logTimeAtElectionMillis = node.log.lastLogTimeMillis();
    this.settledIndex = Math.min(node.commit(), node.durability.durableIndex());
    this.unsettledBytes = node.log.bytesBetween(settledIndex + 1, node.log.lastIndex());
  }

  @Override
  public Role role() {
    return Role.LEADER;
  }

  void start() {
    append(Entry.Kind.BLANK, NO_PAYLOAD);
    node.tracer.step("BecomeLeader");
    beat();
  }

  Replication replication() {
    return replication;
  }

  Removals removals() {
    return removals;
  }

  boolean isLeaseValid() {
    return leads() && transfer.target().isEmpty() && reads.isLeaseValid();
  }

  /** Whether an entry of this term is committed, so that this leader's commit index is current. */
  private boolean leads() {
    return node.commit() >= blankIndex;
  }

  // Requests.

  void propose(Event.Propose proposal) {
    long size = Entry.HEADER_BYTES + (long) proposal.payload().length;
    if (transfer.target().isPresent()) {
      node.turn.refuse(proposal.requestId(), new Refusal.Transferring(transfer.target().get()));
    } else if (unsettledBytes > 0
        && unsettledBytes + size > node.options.maxUncommittedBytes()
        && !proposal.essential()) {
      node.turn.refuse(
          proposal.requestId(),
          new Refusal.Overloaded(unsettledBytes, node.options.maxUncommittedBytes()));
    } else {
      Entry entry = append(proposal.kind(), proposal.payload());
      node.tracer.step("Write");
      node.turn.reply(new Reply.Proposed(proposal.requestId(), entry.index(), entry.term()));
    }
  }

  void read(Event.Read read) {
    boolean lease = read.lease() && transfer.target().isEmpty();
    reads.onRead(read.requestId(), lease, read.witness(), leads());
  }

  void changeMembership(Event.ChangeMembership request) {
    advanceCommit(); // count the acknowledgements of this turn first
    if (isRemoved()) {
      node.turn.refuse(request.requestId(), new Refusal.NotLeader(Optional.empty()));
      return;
    }
    switch (admission.decide(request, leads(), transfer.target())) {
      case Decision.Denied(Refusal refusal) -> node.turn.refuse(request.requestId(), refusal);
      case Decision.AlreadyDone() -> changes.await(request.requestId(), true);
      case Decision.Admitted(Configuration configuration) -> {
        var payload = new ConfigurationEntry(configuration, node.operatorEpoch());
        append(Entry.Kind.CONFIGURATION, payload.encode());
        node.tracer.reconfigured(request);
        replication.track(configuration); // a configuration takes effect when it is appended
        changes.await(request.requestId(), false);
      }
    }
  }

  void transferLeadership(Event.TransferLeadership request) {
    long requestId = request.requestId();
    if (request.operatorEpoch() < node.operatorEpoch()) {
      node.turn.refuse(
          requestId, new Refusal.StaleOperator(request.operatorEpoch(), node.operatorEpoch()));
      return;
    }
    node.operatorActs(request.operatorEpoch());
    if (transfer.target().isPresent()) {
      node.turn.refuse(requestId, new Refusal.Transferring(transfer.target().get()));
      return;
    }
    Optional<MemberId> target = request.target().or(replication::mostCaughtUpVoter);
    if (target.isEmpty()) {
      node.turn.refuse(
          requestId, new Refusal.NotYet("no other voter is reachable to take over leadership"));
    } else if (target.get().equals(node.self)) {
      node.turn.reply(new Reply.TransferDone(requestId, node.self));
    } else if (!node.configuration().voters().contains(target.get())) {
      node.turn.refuse(
          requestId,
          new Refusal.Illegal(target.get() + " is not a voter of the incoming configuration"));
    } else {
      transfer.begin(requestId, target.get());
    }
  }

  void announceRemoval(Event.AnnounceRemoval request) {
    if (request.operatorEpoch() >= node.operatorEpoch() && node.isConfigurationCommitted()) {
      removals.announce(request.removed());
    }
  }

  void onHeartbeatResponse(Message.HeartbeatResponse response) {
    replication.onHeartbeatResponse(response);
    reads.onConfirmation();
  }

  private Entry append(Entry.Kind kind, byte[] payload) {
    Entry entry =
        Entry.create(node.log.lastIndex() + 1, node.term(), logTimeMillis(), kind, payload);
    node.append(entry);
    unsettledBytes += entry.size();
    return entry;
  }

  /**
   * The log time, which continues from its value at the election. It advances only under a leader.
   */
  private long logTimeMillis() {
    return logTimeAtElectionMillis + (node.now() - electedNanos) / 1_000_000;
  }

  // Time.

  /** A snapshot transfer is rate-limited, so it needs frequent ticks to send its chunks. */
  @Override
  public long dueNanos() {
    long due = Math.min(nextHeartbeatNanos, news.dueNanos());
    return replication.sendsSnapshots() ? Math.min(due, node.now() + SNAPSHOT_PACE_NANOS) : due;
  }

  @Override
  public void tick() {
    if (silenceNanos() >= node.patienceNanos() || node.disk.isStalled()) {
      // Check-quorum (section 6.2): clients should not wait at a leader that cannot commit, or that
      // cannot write to its disk.
      roles.becomeFollower(node.term(), Optional.empty());
      return;
    }
    pace.look();
    boolean transferFailed = transfer.giveUpIfLate();
    if (transferFailed && pace.isStuck()) {
      // Without this leader's heartbeats, the others elect a leader by themselves.
      roles.becomeFollower(node.term(), Optional.empty());
      return;
    }
    if (transfer.target().isEmpty() && (pace.isStuck() || pace.isSlow())) {
      replication.mostCaughtUpVoter().ifPresent(this::handOver);
    }
    if (node.now() >= nextHeartbeatNanos) {
      beat();
      removals.repeat();
    }
  }

  private void handOver(MemberId successor) {
    node.turn.notice(new Notice.SlowLeaderHandsOver(successor));
    node.standBack();
    pace.forgetSlowWrites(); // a transfer refuses writes, so a failed one must not repeat at once
    transfer.begin(successor);
  }

  /** How long this leader has not heard from a quorum, excluding pauses of this process. */
  private long silenceNanos() {
    long grown = silenceNanos + node.passed();
    silenceNanos = Math.min(grown, node.now() - replication.quorumContactNanos());
    // Only a silence that has ended counts. An ongoing silence must not extend its own limit.
    node.noteSilence(grown - silenceNanos);
    return silenceNanos;
  }

  private void beat() {
    reads.beginRound(leads());
    nextHeartbeatNanos = node.now() + replication.heartbeatIntervalNanos();
  }

  // The end of a turn.

  @Override
  public void endTurn() {
    advanceCommit();
    settle();
    if (isRemoved()) {
      stepDownForGood();
      return;
    }
    if (leads() && reads.isWaiting()) {
      beat();
    }
    replication.sendAppends();
    news.endTurn();
    if (transfer.proceed(replication)) {
      reads.surrenderLease();
    }
  }

  /** Entries of earlier terms are committed only together with one of this term (section 5.4.2). */
  private void advanceCommit() {
    long index = replication.committedIndex();
    if (index > node.commit() && node.log.termAt(index) == node.term()) {
      node.tracer.step("Commit", index);
      log.commitTo(index);
      changes.onCommit();
    }
  }

  /**
   * Stops counting entries towards the limit once they are committed and on this node's disk.
   * Followers can commit entries before a slow local disk has them, and those entries still use
   * memory.
   */
  private void settle() {
    long index = Math.min(node.commit(), node.durability.durableIndex());
    if (index > settledIndex) {
      unsettledBytes -= node.log.bytesBetween(settledIndex + 1, index);
      settledIndex = index;
    }
  }

  private boolean isRemoved() {
    return node.isConfigurationCommitted() && !node.isVoter();
  }

  /**
   * Steps down after committing a configuration in which this leader is not a voter (section
   * 4.2.2). The most caught-up voter is told to campaign immediately.
   */
  private void stepDownForGood() {
    replication.sendAppends();
    beat(); // sends the final commit index
    replication
        .mostCaughtUpVoter()
        .ifPresent(voter -> node.turn.send(new Message.TimeoutNow(node.to(voter))));
    roles.becomeFollower(node.term(), Optional.empty());
  }

  @Override
  public void leave() {
    reads.refuseAll();
    changes.refuseAll();
    transfer.leadershipLost();
  }
}
