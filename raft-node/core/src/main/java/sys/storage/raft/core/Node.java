package sys.storage.raft.core;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.LoggedConfiguration;
import sys.storage.raft.core.log.RaftLog;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.quorum.Quorum;

/** The state that a node has in every role: identity, term, vote, log, commit index and clock. */
final class Node {

  final MemberId self;
  final CoreOptions options;
  final RaftLog log;
  final Durability durability;
  final Turn turn;
  final DiskWatch disk;
  final Tracer tracer = new Tracer(this);
  private final Patience patience;

  private final UUID clusterId;
  private final RandomGenerator random;

  private long term;
  private Optional<MemberId> vote;
  private Optional<MemberId> leader = Optional.empty();

  /**
   * When the leader was last heard, by this node's clock, which starts at 1; 0 if not since
   * startup.
   */
  private long leaderContactNanos;

  private long commit;
  private SnapshotMetadata snapshot;

  /** Nanoseconds since the first tick, plus one, so that 0 can mean "never". */
  private long nowNanos;

  private long firstTickNanos;

  /** See {@link #wall}. */
  private long wallNanos;

  private long passedNanos;
  private long lateNanos;

  private long operatorEpoch;
  private boolean installing;

  /**
   * A restarted node may have acknowledged a leader just before it stopped, perhaps with a longer
   * election timeout. The node honours that leader's possible lease until this time.
   */
  private final long boundUntilNanos;

  /** Whether the election timeout recorded on disk is longer than the current one. */
  private boolean promisedMore;

  Node(
      UUID clusterId,
      MemberId self,
      CoreOptions options,
      Restored restored,
      RaftLog log,
      RandomGenerator random) {
    this.clusterId = clusterId;
    this.self = self;
    this.options = options;
    this.log = log;
    this.random = random;
    this.term = restored.hardState().term();
    this.vote = restored.hardState().vote();
    this.commit = Math.max(restored.hardState().commit(), restored.snapshot().index());
    this.snapshot = restored.snapshot();
    this.boundUntilNanos =
        term > 0 ? Math.max(options.electionTimeoutNanos(), restored.promisedNanos()) : 0;
    this.promisedMore = restored.promisedNanos() > options.electionTimeoutNanos();
    this.durability = new Durability(log.lastIndex(), term);
    this.turn = new Turn(log, durability, restored.hardState());
    this.disk = new DiskWatch(this);
    this.patience = new Patience(options.electionTimeoutNanos());
    restored.staticPeers().ifPresent(log::impose);
    if (commit > log.lastIndex()) {
      throw InvariantViolation.ofLostEntries(
          "the log ends at %d, but %d was known to be committed: the disk lost entries"
              .formatted(log.lastIndex(), commit));
    }
  }

  // Identity and clock.

  boolean isOfThisCluster(Envelope envelope) {
    return envelope.clusterId().equals(clusterId);
  }

  Envelope to(MemberId target) {
    return to(target, term);
  }

  Envelope to(MemberId target, long inTerm) {
    return new Envelope(clusterId, self, target, inTerm);
  }

  long now() {
    return nowNanos;
  }

  /** The wall clock, which keeps running while the machine is suspended, and may be adjusted. */
  long wall() {
    return wallNanos;
  }

  /** The clock never goes back; its origin is the first tick. */
  void tick(Event.Tick tick) {
    long before = nowNanos;
    if (nowNanos == 0) {
      firstTickNanos = tick.nowNanos();
    }
    long now = tick.nowNanos() - firstTickNanos + 1;
    if (now >= nowNanos) {
      nowNanos = now;
      wallNanos = tick.wallNanos();
    }
    lateNanos = tick.lateNanos();
    passedNanos = Math.min(nowNanos - before, options.longestRestNanos());
    if (promisedMore && !isBoundByFormerLife()) {
      promisedMore = false;
      turn.writePromise(options.electionTimeoutNanos());
    }
  }

  /**
   * Time since the last tick, capped so that a pause of the process does not count. After a pause,
   * responses from the disk and from peers may still be unread.
   */
  long passed() {
    return passedNanos;
  }

  /** How much of the time since the last tick this node spent waiting for a CPU. */
  long late() {
    return lateNanos;
  }

  /** For how long a quorum may be silent before its leader steps down. */
  long patienceNanos() {
    return patience.nanos(nowNanos) + marginNanos();
  }

  /** The extra time to wait for a silent leader or quorum, because of recent delays. */
  long marginNanos() {
    return patience.marginNanos(nowNanos);
  }

  /** Notes how late this turn began, as a sign of a busy machine. */
  void noteLateTurn() {
    patience.delayed(lateNanos, nowNanos);
  }

  /** Records a gap between heartbeats or between their responses. Jitter of 10 % is normal. */
  void noteSilence(long nanos) {
    patience.delayed(nanos - options.heartbeatIntervalNanos() * 11 / 10, nowNanos);
  }

  /** See {@link Patience#standBack}. */
  void standBack() {
    patience.standBack(nowNanos);
  }

  /** How much later than other members this node campaigns. */
  long standBackNanos() {
    return patience.standBackNanos(nowNanos);
  }

  /** When an election timeout that begins now ends: between one and two times the lower bound. */
  long randomElectionDeadline() {
    long timeout = patience.nanos(nowNanos);
    return nowNanos + timeout + random.nextLong(timeout);
  }

  // Term, vote and leader.

  long term() {
    return term;
  }

  Optional<MemberId> vote() {
    return vote;
  }

  Optional<MemberId> leader() {
    return leader;
  }

  void enterTerm(long newTerm) {
    if (newTerm < term) {
      throw new InvariantViolation("term goes back from %d to %d".formatted(term, newTerm));
    }
    if (newTerm > term) {
      term = newTerm;
      vote = Optional.empty();
    }
  }

  void voteFor(MemberId candidate) {
    if (vote.isPresent() && !vote.get().equals(candidate)) {
      throw new InvariantViolation(
          "second vote in term %d: %s after %s".formatted(term, candidate, vote.get()));
    }
    vote = Optional.of(candidate);
  }

  void follow(Optional<MemberId> newLeader) {
    if (newLeader.isPresent()) {
      patience.leaderKnown(term, nowNanos);
    }
    if (!leader.equals(newLeader)) {
      leader = newLeader;
      turn.notice(new Notice.LeaderChanged(newLeader, term));
    }
  }

  void heardFromLeader() {
    leaderContactNanos = nowNanos;
  }

  /**
   * Whether a leader may still rely on this node not to vote for another candidate. That holds for
   * one election timeout after this node last heard from the leader (dissertation, sections 4.2.3
   * and 6.4.1). It holds even if this node has since seen a higher term, because the leader may not
   * know of that term.
   */
  boolean isLeaseRunning() {
    long timeout = options.electionTimeoutNanos();
    boolean leads = leader.filter(self::equals).isPresent();
    boolean heard = leaderContactNanos > 0 && nowNanos - leaderContactNanos < timeout;
    return leads || heard || isBoundByFormerLife();
  }

  /** When {@link #isBoundByFormerLife} ends. */
  long boundUntilNanos() {
    return boundUntilNanos;
  }

  /** Whether a leader may still rely on a promise that this node made before it restarted. */
  boolean isBoundByFormerLife() {
    return nowNanos < boundUntilNanos;
  }

  // Configuration.

  LoggedConfiguration effective() {
    return log.configuration();
  }

  Configuration configuration() {
    return log.configuration().configuration();
  }

  boolean isConfigurationCommitted() {
    return log.configuration().index() <= commit;
  }

  boolean isVoter() {
    return configuration().isVoter(self);
  }

  /**
   * Whether this node may ask for votes. A voter may, unless it is installing a snapshot.
   *
   * <p>A voter whose removal is uncommitted may campaign too. It may have the only log that can win
   * an election, so the others cannot commit the removal without it (dissertation, section 4.2.2
   * and figure 4.6). Such a voter does not count its own vote.
   */
  boolean mayCampaign() {
    return !installing && (isVoter() || (!isConfigurationCommitted() && wasVoter()));
  }

  private boolean wasVoter() {
    return log.configurationBefore(effective().index())
        .filter(before -> before.isVoter(self))
        .isPresent();
  }

  /** The incoming and outgoing voters, except this node. */
  List<MemberId> otherVoters() {
    Configuration configuration = configuration();
    return configuration.members().stream()
        .filter(member -> configuration.isVoter(member) && !member.equals(self))
        .toList();
  }

  /** Whether this node is a quorum by itself. */
  boolean isSoleVoter() {
    return configuration().voters().size() <= 1
        && Quorum.of(configuration()).committedIndex(member -> member.equals(self) ? 1 : 0) == 1;
  }

  /** Highest operator epoch that ever acted, as far as this node knows. */
  long operatorEpoch() {
    return Math.max(operatorEpoch, log.configuration().operatorEpoch());
  }

  void operatorActs(long epoch) {
    operatorEpoch = Math.max(operatorEpoch, epoch);
  }

  /** Overrides the configuration in the log from now on. Only in an unsafe mode. */
  void impose(StaticPeers peers) {
    log.impose(peers);
    noticeConfiguration();
  }

  // Log and commitment.

  void append(Entry entry) {
    log.append(entry);
    turn.append(entry);
    if (entry.kind() == Entry.Kind.CONFIGURATION) {
      noticeConfiguration();
    }
  }

  long commit() {
    return commit;
  }

  /** Everything up to the index is committed: see {@link LogChanges#commitTo}. */
  void committed(long index) {
    commit = index;
  }

  /** Lowers the commit index to just before this index. Only in an unsafe mode. */
  void uncommitFrom(long index) {
    commit = Math.min(commit, index - 1);
  }

  /** The newest snapshot on disk. */
  SnapshotMetadata snapshot() {
    return snapshot;
  }

  void snapshotSaved(SnapshotMetadata saved) {
    snapshot = saved;
  }

  /**
   * Marks a received snapshot as complete but not yet durable. The log must not change meanwhile.
   */
  void setInstalling(boolean complete) {
    installing = complete;
  }

  boolean isInstalling() {
    return installing;
  }

  /** A received snapshot is on disk and replaces the log: see {@link LogChanges#install}. */
  void replacedBy(SnapshotMetadata received) {
    installing = false;
    log.resetTo(received);
    snapshot = received;
    commit = received.index();
  }

  void noticeConfiguration() {
    turn.notice(new Notice.ConfigurationChanged(effective().index(), configuration()));
  }
}
