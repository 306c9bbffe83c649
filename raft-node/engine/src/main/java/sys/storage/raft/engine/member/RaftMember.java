package sys.storage.raft.engine.member;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Witness;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.LogReader;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.settings.MemoryLimit;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.StartupRead;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/**
 * A running member, which connects the protocol core, the log and the state machine. Thread-safe.
 * Futures are completed by the member's {@link Lanes}, possibly on the calling thread, so their
 * callbacks must be quick.
 */
public final class RaftMember implements MemberView, LocalOperations, AutoCloseable {

  private final UUID clusterId;
  private final MemberId self;
  private final NodeStorage storage;
  private final StateMachine state;
  private final Lanes lanes;
  private final Lane loop;
  private final Lane disk;
  private final Lane execution;
  private final Lane snapshotLane;
  private final Mailbox mailbox;
  private final RequestSubmitter requests;
  private final Admission admission;
  private final PendingRequests pending = new PendingRequests();
  private final StateHashes hashes = new StateHashes();
  private final Applier applier;
  private final LogWriter logWriter;
  private final CoreLoop turns;
  private final ReadIndexBatcher<Reply> readRounds =
      new ReadIndexBatcher<>(confirmed -> readIndex(false, Optional.empty(), confirmed));
  private final CapacityCheck capacity = new CapacityCheck();
  private final SnapshotScheduler snapshots;
  private final MemorySnapshots memorySnapshots;
  private final ExportReaders exports;
  private final long memoryQuota;
  private final LongAdder proposals = new LongAdder();
  private final LongAdder reads = new LongAdder();

  /**
   * Restores the state machine from the newest snapshot and begins to work.
   *
   * @param storage the storage of a formatted directory; closed with this member
   * @throws IOException when snapshot or log cannot be read
   */
  public static RaftMember start(
      UUID clusterId,
      MemberId self,
      NodeStorage storage,
      MemberOptions options,
      MemberDependencies dependencies)
      throws IOException {
    // The core reads the whole log, which need not delay the loading of a large snapshot.
    StartupRead<RaftCore> starting =
        StartupRead.start(
            "log-reader",
            storage.logBytes(),
            () -> startCore(clusterId, self, storage, options, dependencies));
    if (storage.newestSnapshot().index() > 0) {
      try (SnapshotInput input = storage.openNewestSnapshot()) {
        dependencies.state().restore(input);
      }
    }
    RaftCore core = starting.await();
    var member = new RaftMember(clusterId, self, core, storage, options, dependencies);
    if (storage.newestSnapshot().index() > 0) {
      member.hashes.keepOfSnapshot(dependencies.state().hash());
    }
    member.disk.begin(member.logWriter);
    member.execution.begin(member.applier);
    member.loop.begin(member.turns);
    member.snapshotLane.begin(member.snapshots);
    return member;
  }

  private static RaftCore startCore(
      UUID clusterId,
      MemberId self,
      NodeStorage storage,
      MemberOptions options,
      MemberDependencies dependencies) {
    var core =
        new RaftCore(
            clusterId,
            self,
            options.core(),
            storage.restored(),
            storage.log(),
            storage.snapshots(),
            dependencies.electionTimeouts());
    dependencies.listener().started(core, storage);
    return core;
  }

  private RaftMember(
      UUID clusterId,
      MemberId self,
      RaftCore core,
      NodeStorage storage,
      MemberOptions options,
      MemberDependencies dependencies) {
    this.clusterId = clusterId;
    this.self = self;
    this.storage = storage;
    state = dependencies.state();
    lanes = dependencies.lanes();
    loop = lanes.loop();
    disk = lanes.disk();
    execution = lanes.execution();
    snapshotLane = lanes.snapshots();
    mailbox = new Mailbox(loop, options.queuedRequests(), options.queuedMessages());
    requests = new RequestSubmitter(self.name(), pending, mailbox);
    admission = dependencies.admission();
    var replay = new ReplayClock(lanes::threadCpuNanos);
    applier =
        new Applier(
            execution,
            state,
            storage,
            pending,
            mailbox,
            hashes,
            replay,
            options.core().maxApplyBytes());
    logWriter = new LogWriter(disk, lanes, storage, mailbox, dependencies.listener());
    turns =
        new CoreLoop(
            core,
            lanes,
            mailbox,
            logWriter,
            applier,
            pending,
            dependencies.send(),
            dependencies.listener());
    memoryQuota = MemoryLimit.fullAt(options.stateBytes());
    exports = new ExportReaders(lanes::nanos);
    var transfers = new TransferRetention(storage, () -> turns.status().peers(), exports);
    var volume = new DiskSpaceMonitor(self.name(), storage, mailbox, capacity, transfers);
    var memory = new MemoryMonitor(self.name(), state, capacity, options.stateBytes());
    var policy =
        new SnapshotPolicy(
            options.snapshotLogBytes(), new SplittableRandom(self.incarnation().hashCode()));
    snapshots =
        new SnapshotScheduler(
            snapshotLane,
            lanes,
            storage,
            state,
            volume,
            memory,
            mailbox,
            hashes,
            capacity,
            replay,
            policy,
            options);
    memorySnapshots = new MemorySnapshots(clusterId, state, hashes);
  }

  @Override
  public UUID clusterId() {
    return clusterId;
  }

  @Override
  public MemberId self() {
    return self;
  }

  /** The state machine, for reading only. Only this member writes to it. */
  public StateMachine state() {
    return state;
  }

  @Override
  public long revision() {
    return state.revision();
  }

  @Override
  public int featureLevel() {
    return state.featureLevel();
  }

  @Override
  public Optional<String> full() {
    return capacity.full();
  }

  /** Bytes of new data that the volume can still take; NaN before the first measurement. */
  public double volumeRoom() {
    return capacity.left(CapacityCheck.Resource.VOLUME);
  }

  /** Bytes of new data that the memory can still take; NaN before the first measurement. */
  public double memoryRoom() {
    return capacity.left(CapacityCheck.Resource.MEMORY);
  }

  @Override
  public long memoryQuota() {
    return memoryQuota;
  }

  @Override
  public Admission admission() {
    return admission;
  }

  @Override
  public LogReader log() {
    return storage.log();
  }

  public StateHashes stateHashes() {
    return hashes;
  }

  /** Queues a peer's message for the core. Blocks while too many messages are queued. */
  public void receive(Message message) throws InterruptedException {
    mailbox.putMessage(new Event.Received(message));
  }

  public void peerUnreachable(MemberId peer) {
    mailbox.post(new Event.PeerUnreachable(peer));
  }

  @Override
  public CompletableFuture<CommandResult> execute(byte[] command) {
    return CommandResult.of(propose(command));
  }

  /** Replicates and executes a small internal command; see {@link #proposeForCluster}. */
  public CompletableFuture<CommandResult> executeForCluster(byte[] command) {
    return CommandResult.of(proposeForCluster(command));
  }

  /**
   * Replicates and executes a command.
   *
   * @return fails with {@link NodeBusyException} when the command was not accepted
   */
  public CompletableFuture<ProposalResult> propose(byte[] payload) {
    Optional<NodeBusyException> refusal = admission.refusalOf(payload);
    return refusal.isPresent()
        ? CompletableFuture.failedFuture(refusal.get())
        : capacity.admit(payload, () -> propose(Entry.Kind.COMMAND, payload, false));
  }

  /**
   * Replicates and executes a small internal command, such as the expiry of a lease. The command is
   * accepted even when clients write faster than the disks allow.
   */
  public CompletableFuture<ProposalResult> proposeForCluster(byte[] payload) {
    return propose(Entry.Kind.COMMAND, payload, true);
  }

  /**
   * Switches all members to new replicated settings. A feature level cannot be deactivated.
   *
   * @param rules the new settings; every member must support their feature level
   * @return as {@link #propose(byte[])}
   */
  public CompletableFuture<ProposalResult> changeRules(ReplicatedSettings rules) {
    return propose(Entry.Kind.FEATURE_LEVEL, rules.encode(), true);
  }

  private CompletableFuture<ProposalResult> propose(
      Entry.Kind kind, byte[] payload, boolean essential) {
    proposals.increment();
    return requests.command(kind, payload, essential);
  }

  /**
   * Waits until a linearizable read may be answered from {@link #state}.
   *
   * @param lease whether to rely on the leader's lease instead of confirming leadership with a
   *     quorum
   * @return {@link Reply.ReadReady} when that index is applied here, or {@link Reply.Refused}
   */
  public CompletableFuture<Reply> read(boolean lease) {
    return read(lease, Runnable::run);
  }

  /** Like {@link #read(boolean)}; see {@link ReadIndexBatcher#join} for the starter. */
  public CompletableFuture<Reply> read(boolean lease, Executor starter) {
    reads.increment();
    return lease ? readIndex(true, Optional.empty(), () -> {}) : readRounds.join(starter);
  }

  @Override
  public CompletableFuture<ReadResult> readable(boolean lease, Executor starter) {
    return resultOf(read(lease, starter));
  }

  /** Finds the read index for a follower, which has batched its reads already. */
  public CompletableFuture<ReadResult> readableFor(Witness follower) {
    reads.increment();
    return resultOf(readIndex(false, Optional.of(follower), () -> {}));
  }

  /** Returns this member as the witness of the reads that have begun by now. */
  public Witness witness() {
    return new Witness(self, turns.term());
  }

  private static CompletableFuture<ReadResult> resultOf(CompletableFuture<Reply> read) {
    return read.handle(
        (reply, failure) -> failure == null ? ReadResult.of(reply) : RetryableRefusal.of(failure));
  }

  /**
   * Waits until a follower may answer a linearizable read from {@link #state}.
   *
   * @param rounds batches the requests that ask the leader for the read index
   */
  public CompletableFuture<ReadResult> readable(
      ReadIndexBatcher<ReadResult> rounds, Executor starter) {
    reads.increment();
    return rounds.join(starter);
  }

  private CompletableFuture<Reply> readIndex(
      boolean lease, Optional<Witness> witness, Runnable confirmed) {
    return request(id -> new Event.Read(id, lease, witness))
        .thenCompose(reply -> {
          confirmed.run();
          return awaitApplied(reply);
        });
  }

  private CompletableFuture<Reply> awaitApplied(Reply reply) {
    return reply instanceof Reply.ReadReady(long _, long readIndex)
        ? awaitExecuted(readIndex).thenApply(_ -> reply)
        : CompletableFuture.completedFuture(reply);
  }

  @Override
  public boolean afterAnswers(Runnable action) {
    return pending.afterAnswers(action);
  }

  @Override
  public boolean answersOne() {
    return pending.answersOne();
  }

  /** Whether this member is executing commands that may take long, such as a large deletion. */
  public boolean executesLong() {
    return applier.executesLong();
  }

  /** Completes when {@link #state} has all entries up to an index. */
  public CompletableFuture<Long> awaitExecuted(long index) {
    var passed = new CompletableFuture<Long>();
    applier.whenApplied(index, passed);
    return passed;
  }

  /**
   * Sends a request to the core.
   *
   * @param event creates the event from the request id that the core's reply will carry
   * @return fails with {@link NodeBusyException} when the request was not accepted
   */
  public CompletableFuture<Reply> request(LongFunction<Event> event) {
    return requests.request(event);
  }

  @Override
  public CompletableFuture<Boolean> transferLeadership(MemberId target) {
    long epoch = status().operatorEpoch();
    return request(id -> new Event.TransferLeadership(id, Optional.of(target), epoch))
        .thenApply(reply -> reply instanceof Reply.TransferDone);
  }

  /** Sends the core an event that has no reply. */
  public void post(Event event) {
    mailbox.post(event);
  }

  @Override
  public CoreStatus status() {
    return turns.status();
  }

  /** The status after the core has processed the events that are queued now. */
  public CompletableFuture<CoreStatus> freshStatus() {
    var fresh = new CompletableFuture<CoreStatus>();
    mailbox.observe(fresh::complete);
    return fresh;
  }

  @Override
  public CompletableFuture<CoreStatus> awaitStatus(Predicate<CoreStatus> wanted, Duration wait) {
    return wait.isZero() ? freshStatus() : turns.await(wanted, wait.toNanos());
  }

  @Override
  public CompletableFuture<SnapshotMetadata> takeSnapshot(int mebibytesPerSecond) {
    return snapshots.order(mebibytesPerSecond);
  }

  @Override
  public OpenSnapshotFile holdSnapshot() throws IOException {
    return exports.track(storage.holdNewestSnapshot());
  }

  @Override
  public void logExported(long after, int entries, boolean reachesEnd) {
    exports.logRead(after, entries, reachesEnd);
  }

  @Override
  public CompletableFuture<SnapshotMetadata> repairSnapshot() throws IOException {
    return snapshots.repair();
  }

  @Override
  public OpenSnapshotFile holdSnapshotInMemory() throws IOException {
    return memorySnapshots.hold();
  }

  public SnapshotStatus snapshotStatus() {
    return snapshots.status();
  }

  SnapshotMetadata newestSnapshot() {
    return storage.newestSnapshot();
  }

  /** What is wrong with the newest snapshot, until the member has replaced it. */
  public Optional<String> snapshotDamage() {
    return storage.snapshotDamage();
  }

  /** The numbers of proposals and reads since the member started. */
  public Counts counts() {
    return new Counts(proposals.sum(), reads.sum());
  }

  /** See {@link #counts}. */
  public record Counts(long proposals, long reads) {}

  @Override
  public MemberLoad load() {
    return new MemberLoad(
        mailbox.size(),
        pending.size(),
        logWriter.queued(),
        applier.queued(),
        storage.logBytes(),
        unappliedBytes(),
        lanes.nanos() - turns.lastTurnNanos());
  }

  private long unappliedBytes() {
    // In this order, a snapshot of the member's own state is never ahead of the applied index.
    SnapshotMetadata newest = storage.newestSnapshot();
    long applied = state.appliedIndex();
    long log = storage.logBytesAfter(applied) - storage.logBytesAfter(status().commitIndex());
    return Math.max(0, log) + (applied < newest.index() ? newest.sizeBytes() : 0);
  }

  /**
   * Stops the lanes, starting with those that produce work for others. Every accepted request is
   * answered, possibly with an unknown outcome. Later requests are refused.
   */
  public void stop() {
    mailbox.close();
    loop.end();
    snapshots.stop();
    snapshotLane.end();
    disk.end();
    execution.end();
    pending.abandon("the member stopped before the outcome was known");
  }

  /**
   * Closes the files. Call this after {@link #stop}, when no thread reads them any more.
   *
   * @throws IOException when they cannot be closed
   */
  @Override
  public void close() throws IOException {
    storage.close();
  }
}
