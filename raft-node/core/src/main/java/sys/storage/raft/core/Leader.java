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
  private final Reads reads;
  private final Removals removals;
  private final MembershipAdmission admission;
  private final MembershipChanges changes;
  private final LeadershipTransfer transfer;

  /** Index of the blank entry that begins the term: until it is committed, nothing is certain. */
  private final long blankIndex;

  private final long electedNanos;
  private final long logTimeAtElectionMillis;

  /** Size of the entries that are not committed yet, or not on the disk of this node. */
  private long unsettledBytes;

  private long settledIndex;
  private long nextHeartbeatNanos;

  /** When peers hear of a commit that no entries have told them until then. */
  private long newsDueNanos = Long.MAX_VALUE;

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

  /** Whether an entry of this term is committed, so that the commit index is the cluster's. */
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
      node.turn.reply(new Reply.Proposed(proposal.requestId(), entry.index(), entry.term()));
    }
  }

  void read(Event.Read read) {
    boolean lease = read.lease() && transfer.target().isEmpty();
    reads.onRead(read.requestId(), lease, leads());
  }

  void changeMembership(Event.ChangeMembership request) {
    advanceCommit(); // what this turn brought so far counts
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
        replication.track(configuration); // effective from now on, here as everywhere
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
          requestId, new Refusal.NotYet("no other voter is reachable: nobody could take over"));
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

  /** Goes on where the log's time stood at the election: it counts time under leaders alone. */
  private long logTimeMillis() {
    return logTimeAtElectionMillis + (node.now() - electedNanos) / 1_000_000;
  }

  // Time.

  /** Snapshots are sent at a limited rate, so each part has its time. */
  @Override
  public long dueNanos() {
    long due = Math.min(nextHeartbeatNanos, newsDueNanos);
    return replication.sendsSnapshots() ? Math.min(due, node.now() + SNAPSHOT_PACE_NANOS) : due;
  }

  @Override
  public void tick() {
    if (silenceNanos() >= node.patienceNanos() || node.disk.isStalled()) {
      // Check-quorum (section 6.2): clients should not wait at a leader that cannot commit. Nor at
      // one that cannot write.
      roles.becomeFollower(node.term(), Optional.empty());
      return;
    }
    transfer.giveUpIfLate();
    if (node.now() >= Math.min(nextHeartbeatNanos, newsDueNanos)) {
      beat();
      removals.repeat();
    }
  }

  /** For how long no quorum was heard, but for pauses of this process. */
  private long silenceNanos() {
    long grown = silenceNanos + node.passed();
    silenceNanos = Math.min(grown, node.now() - replication.quorumContactNanos());
    // Only the part that has ended counts. A silence that lasts must not extend its own limit.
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
    planNews();
    if (transfer.proceed(replication)) {
      reads.surrenderLease();
    }
  }

  /**
   * The next entries tell the peers what is committed. Where none come, those who watch or wait at
   * a follower should not wait for the next heartbeat.
   */
  private void planNews() {
    if (!replication.hasNews()) {
      newsDueNanos = Long.MAX_VALUE;
    } else if (newsDueNanos == Long.MAX_VALUE) {
      newsDueNanos = node.now() + replication.heartbeatIntervalNanos() / 2;
    }
  }

  /** Entries of earlier terms are committed only together with one of this term (section 5.4.2). */
  private void advanceCommit() {
    long index = replication.committedIndex();
    if (index > node.commit() && node.log.termAt(index) == node.term()) {
      log.commitTo(index);
      changes.onCommit();
    }
  }

  /** Others may commit what the disk here is slow to take: it waits in memory, so it is bounded. */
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
   * The leader has managed a configuration that it is not part of until it was committed (section
   * 4.2.2). The most caught-up voter may take over at once.
   */
  private void stepDownForGood() {
    replication.sendAppends();
    beat(); // the last word of this leader on what is committed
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
