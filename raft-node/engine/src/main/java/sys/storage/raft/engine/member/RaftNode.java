package sys.storage.raft.engine.member;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.Bootstrap;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.etcdfile.EtcdFile;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.storage.ForceNewClusterProcedure;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.SnapshotRestoration;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.NewClusterDecision;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/**
 * The lifecycle of a node, which starts with a data directory. Thread-safe.
 *
 * <p>A node is blank while its directory belongs to no cluster. A blank node waits. It becomes a
 * member through {@link #bootstrap}, which happens once per cluster, or through the first message
 * from a leader that has added this name and incarnation. A blank node drops every other message,
 * so it never votes.
 *
 * <p>If the directory was copied from another location (namespace), or has been fenced, the node
 * stays inactive. It becomes a member only when a new cluster is created from that data.
 */
public final class RaftNode implements NodeView, AutoCloseable {

  /** The operator epoch of a cluster that no operator manages. */
  public static final long FIRST_EPOCH = 1;

  private static final Logger log = LoggerFactory.getLogger(RaftNode.class);

  private final DataDirectory directory;
  private final MemberOptions options;
  private final MemberId self;

  private Optional<MemberDependencies> dependencies = Optional.empty();
  private boolean closed;
  private final CompletableFuture<RaftMember> activated = new CompletableFuture<>();
  private volatile Optional<RaftMember> member = Optional.empty();
  private volatile Optional<String> distrust = Optional.empty();
  private volatile Optional<InactiveData> inactive = Optional.empty();

  /** The outcome of a bootstrap request. */
  public enum BootstrapResult {
    CREATED,
    ALREADY_DONE,
    /** The node belongs to another cluster. */
    OTHER_CLUSTER,
    /** The node is blank, but is not the incarnation that the caller observed. */
    OTHER_MEMBER
  }

  public RaftNode(DataDirectory directory, MemberOptions options) {
    this.directory = directory;
    this.options = options;
    this.self = directory.member();
  }

  /**
   * Recovers the member in the directory, if any. The node ignores messages until this is called.
   *
   * @throws sys.storage.raft.disk.CorruptionException when the directory is damaged
   */
  public synchronized void start(MemberDependencies around) throws IOException {
    dependencies = Optional.of(around);
    if (options.safetyMode() != SafetyMode.UNSAFE_EARLY_VOTE
        && directory.staticPeers().isPresent()) {
      throw new IOException(
          "%s uses a peer list that was imposed in mode %s: start it in that mode, or give it an empty directory"
              .formatted(directory.root(), SafetyMode.UNSAFE_EARLY_VOTE.text()));
    }
    SnapshotRestoration.forgetUnfinished(directory);
    ForceNewClusterProcedure.carryOut(
        directory,
        options.storage(),
        around.lanes().background(),
        (uncommitted, restored) -> {
          ReplicatedSettings settings =
              ReplicatedSettings.ofNewCluster(options.state(), around.lanes().wallNanos())
                  .after(uncommitted)
                  .with(ClusterSecret.random());
          return (restored ? settings.fromBackup() : settings).encode();
        });
    Optional<UUID> clusterId = directory.clusterId();
    Optional<InactiveData.Cause> cause = causeOfInactivity();
    if (clusterId.isPresent() && cause.isPresent()) {
      inactive = Optional.of(InactiveData.read(directory, cause.get(), options, around));
      log.warn("{}", inactive.get().text(self));
    } else if (clusterId.isPresent()) {
      activate(
          clusterId.get(),
          NodeStorage.open(directory, options.storage(), around.lanes().background()));
    } else {
      log.info("{} is blank: it waits to be bootstrapped or to be added by a leader", self);
    }
  }

  private Optional<InactiveData.Cause> causeOfInactivity() throws IOException {
    Optional<String> home = directory.copiedFrom();
    return home.isPresent()
        ? Optional.of(new InactiveData.Copied(home.get(), directory.place().orElseThrow()))
        : directory.fencedBy().map(InactiveData.Fenced::new);
  }

  @Override
  public MemberId self() {
    return self;
  }

  /** The id of this node's cluster; empty while the node is blank. */
  public Optional<UUID> clusterId() {
    return directory.clusterId();
  }

  /** The running member; empty while the node is blank or starting, or if its data is inactive. */
  public Optional<RaftMember> member() {
    return inactive.isPresent() ? Optional.empty() : member;
  }

  @Override
  public Optional<MemberView> view() {
    return member().map(MemberView.class::cast);
  }

  /**
   * Makes this node the only voter of a new cluster.
   *
   * <p>{@code seen} guards against a delayed call. Suppose that an operator stalls before its call,
   * and its successor bootstraps the cluster and later replaces this node's disk. The delayed call
   * would find a blank node with the same name, and create a second cluster with the id of the
   * first.
   *
   * @param seen the member that the caller observed to be blank
   * @throws IOException when the directory cannot be written
   */
  public synchronized BootstrapResult bootstrap(UUID clusterId, long operatorEpoch, MemberId seen)
      throws IOException {
    BootstrapResult possible = possible(clusterId, seen);
    if (possible == BootstrapResult.CREATED) {
      format(clusterId, List.of(Bootstrap.firstEntry(self, operatorEpoch)), Bootstrap.HARD_STATE);
      log.info("{} is the first voter of the new cluster {}", self, clusterId);
    }
    return possible;
  }

  private BootstrapResult possible(UUID clusterId, MemberId seen) {
    Optional<UUID> present = directory.clusterId();
    if (present.isPresent()) {
      return present.get().equals(clusterId)
          ? BootstrapResult.ALREADY_DONE
          : BootstrapResult.OTHER_CLUSTER;
    }
    return seen.equals(self) ? BootstrapResult.CREATED : BootstrapResult.OTHER_MEMBER;
  }

  /** The file in which a blank node receives a backup. */
  public Path arrivingBackup() {
    return SnapshotRestoration.arriving(directory);
  }

  /**
   * Restores the backup in {@link #arrivingBackup} and ends the process. The next start makes this
   * node the only voter of the new cluster.
   *
   * @param clusterId must never have been used before
   * @param seen the node that was found blank, as in {@link #bootstrap}
   * @throws IOException when the backup is damaged, or the directory cannot be written
   */
  public synchronized BootstrapResult restore(UUID clusterId, long operatorEpoch, MemberId seen)
      throws IOException {
    BootstrapResult possible = possible(clusterId, seen);
    if (possible == BootstrapResult.CREATED) {
      takeOver(
          arrivingBackup(),
          new SnapshotRestoration(directory, clusterId, OptionalLong.of(operatorEpoch)));
      log.info("{} has restored a backup and creates cluster {} from it", self, clusterId);
      dependencies.orElseThrow().fatal().restartAs("the only voter of cluster " + clusterId);
    }
    return possible;
  }

  /** Restores a backup, which may come from RaftCluster or from etcd. */
  private static void takeOver(Path file, SnapshotRestoration restoration) throws IOException {
    if (EtcdctlSnapshotFormat.isOne(file) || !EtcdFile.isOne(file)) {
      long bytes = EtcdctlSnapshotFormat.check(file, ProgressListener.UNSEEN);
      var _ = restoration.restore(file, bytes, ProgressListener.UNSEEN);
      return;
    }
    EtcdFile.requireHash(file, "add a checksum with raft-node export --skip-hash-check");
    try (EtcdFile etcd = EtcdFile.open(file, ProgressListener.UNSEEN)) {
      restoration.restore(etcd.state());
    }
  }

  /**
   * Makes a blank node a member of a cluster, although no leader has added it. Does nothing if the
   * node is not blank. This is used only in the mode unsafe-early-vote, before a voter list is
   * imposed on the node.
   *
   * @throws IOException when the directory cannot be written
   */
  public synchronized void joinWithoutLeader(UUID clusterId) throws IOException {
    if (directory.clusterId().isEmpty()) {
      format(clusterId, List.of(), HardState.INITIAL);
      log.warn("{} joins cluster {} immediately, without being added by a leader", self, clusterId);
    }
  }

  /**
   * Stops the member, so that it acknowledges nothing more for the old cluster. Then durably
   * records that the next start makes it the only voter of a new cluster, and ends the process.
   *
   * @throws IOException when the decision cannot be written; the process then ends too, and
   *     restarts as a member of the old cluster
   */
  public synchronized void forceNewCluster(NewClusterDecision decision) throws IOException {
    log.warn(
        "{} leaves cluster {}: its entire log becomes the log of the new cluster {}",
        self,
        decision.clusterId(),
        decision.newClusterId());
    stop();
    FatalErrorHandler fatal = dependencies.orElseThrow().fatal();
    try {
      directory.decide(decision);
    } catch (IOException e) {
      fatal.storageFailed(e);
      throw e;
    }
    fatal.restartAs("the only voter of cluster " + decision.newClusterId());
  }

  /**
   * Stops the member for good, because another cluster has replaced its cluster. The process ends,
   * which closes all client connections, and stays inactive at later starts. Does nothing if no
   * member runs.
   *
   * @throws IOException when the fence cannot be written; the process then ends too
   */
  public synchronized void fence(UUID successorClusterId) throws IOException {
    if (member().isEmpty()) {
      return;
    }
    RaftMember running = member.orElseThrow();
    stop();
    FatalErrorHandler fatal = dependencies.orElseThrow().fatal();
    try {
      directory.fence(successorClusterId);
    } catch (IOException e) {
      fatal.storageFailed(e);
      throw e;
    }
    inactive =
        Optional.of(
            new InactiveData(
                new InactiveData.Fenced(successorClusterId),
                running.clusterId(),
                running.status()));
    fatal.restartAs(
        "a former member, because cluster %s has replaced its cluster"
            .formatted(successorClusterId));
  }

  /** The recorded decision to create a new cluster at the next start, if any. */
  public Optional<NewClusterDecision> newClusterDecision() throws IOException {
    return directory.newClusterDecision();
  }

  @Override
  public Optional<InactiveData> inactive() {
    return inactive;
  }

  @Override
  public Optional<String> distrust() {
    return distrust;
  }

  /** Sets why this member's keys must not be served, or that they may be served again. */
  public void setDistrust(Optional<String> reason) {
    distrust = reason;
  }

  /** The location (namespace) in which this node runs; empty if none is configured. */
  public Optional<String> place() {
    return directory.place();
  }

  /** Accepts a message from a peer. Blocks while too many messages are queued. */
  public void receive(Message message) {
    try {
      Optional<RaftMember> receiver = member;
      if (receiver.isEmpty()) {
        receiver = join(message);
      }
      if (receiver.isPresent()) {
        receiver.get().receive(message);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Whether a message makes a blank node join. Only a leader sends these message types, and only to
   * members of its configuration. In the mode unsafe-identity-reuse, a blank node passes for the
   * member that it replaces, so every message counts.
   */
  private boolean concernsBlankNode(Message message) {
    return options.safetyMode() == SafetyMode.UNSAFE_IDENTITY_REUSE
        || message instanceof Message.AppendRequest
        || message instanceof Message.Heartbeat
        || message instanceof Message.SnapshotChunk;
  }

  private synchronized Optional<RaftMember> join(Message message) {
    boolean blank = directory.clusterId().isEmpty();
    if (closed
        || !blank
        || dependencies.isEmpty()
        || !message.envelope().to().equals(self)
        || !concernsBlankNode(message)) {
      return member;
    }
    UUID clusterId = message.envelope().clusterId();
    try {
      format(clusterId, List.of(), HardState.INITIAL);
      log.info("{} joins cluster {}, contacted by {}", self, clusterId, message.envelope().from());
    } catch (IOException e) {
      dependencies.get().fatal().storageFailed(e);
    }
    return member;
  }

  private void format(UUID clusterId, List<Entry> entries, HardState hardState) throws IOException {
    activate(
        clusterId,
        NodeStorage.format(
            directory,
            clusterId,
            entries,
            hardState,
            options.storage(),
            dependencies.orElseThrow().lanes().background()));
  }

  private void activate(UUID clusterId, NodeStorage storage) throws IOException {
    if (closed) {
      storage.close();
      throw new IOException(self.name() + " is shutting down");
    }
    MemberDependencies around =
        dependencies.orElseThrow(() -> new IllegalStateException("the member is not started"));
    storage.promise(options.core().electionTimeoutNanos());
    member = Optional.of(RaftMember.start(clusterId, self, storage, options, around));
    activated.complete(member.get());
  }

  /** Runs an action that must not block, once the member runs. */
  public void whenRunning(Consumer<RaftMember> action) {
    var _ = activated.thenAccept(action);
  }

  public void peerUnreachable(MemberId peer) {
    member.ifPresent(running -> running.peerUnreachable(peer));
  }

  /** Stops the member, and answers every accepted request. */
  public synchronized void stop() {
    closed = true;
    member.ifPresent(RaftMember::stop);
  }

  /** Closes the files. Call this after {@link #stop}, when no thread reads them any more. */
  @Override
  public synchronized void close() throws IOException {
    try (directory) {
      if (member.isPresent()) {
        member.get().close();
      }
    }
  }
}
