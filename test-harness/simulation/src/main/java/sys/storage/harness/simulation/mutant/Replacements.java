package sys.storage.harness.simulation.mutant;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.ConfigurationAlgebra;
import sys.storage.raft.core.configuration.ConfigurationChange;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.LoggedConfiguration;
import sys.storage.raft.core.log.RaftLog;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.quorum.MajorityQuorum;
import sys.storage.raft.core.quorum.Quorum;
import sys.storage.raft.core.replication.Progress;
import sys.storage.raft.engine.member.PendingRequests;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.standby.CommittedLogReader;
import sys.storage.raft.engine.state.ApplyResult;
import sys.storage.raft.engine.state.standby.lineage.ClusterRoleState;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;
import sys.storage.raft.engine.store.lease.LeaseQueue;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.plan.MemberJoinState;
import sys.storage.raftcluster.operator.pass.plan.Situation;

/** What mutants call instead of the product's code: {@link Edit.CallReplaced} names them. */
public final class Replacements {

  private Replacements() {}

  // Numbers.

  public static long first(long left, long right) {
    return left;
  }

  public static long second(long left, long right) {
    return right;
  }

  // The log and its configurations.

  /** Whether the log has an entry at the index, ignoring the entry's term. */
  public static boolean isThere(RaftLog log, long index, long term) {
    return log.termAt(index) != RaftLog.UNKNOWN_TERM;
  }

  public static LoggedConfiguration latestCommitted(RaftLog log, long commit) {
    List<LoggedConfiguration> committed = log.configurationsBetween(-1, commit);
    return committed.isEmpty() ? log.configuration() : committed.getLast();
  }

  /** Appends every configuration except the log's initial one as a blank entry. */
  public static void appendAsBlank(RaftLog log, Entry entry) {
    boolean changes = entry.kind() == Entry.Kind.CONFIGURATION && entry.index() > 1;
    log.append(
        changes
            ? Entry.create(
                entry.index(),
                entry.term(),
                entry.logTimeMillis(),
                Entry.Kind.BLANK,
                new byte[entry.size() - Entry.HEADER_BYTES])
            : entry);
  }

  public static Configuration noConfiguration(SnapshotMetadata snapshot) {
    return Configuration.EMPTY;
  }

  public static long indexUnlessJoint(LoggedConfiguration logged) {
    return logged.configuration().isJoint() ? 0 : logged.index();
  }

  // Configurations and quorums.

  public static SortedSet<MemberId> bothHalves(Configuration configuration) {
    var all = new TreeSet<>(configuration.voters());
    all.addAll(configuration.outgoing());
    return all;
  }

  public static Quorum withLearners(Configuration configuration) {
    return new MajorityQuorum(configuration.members());
  }

  public static ConfigurationAlgebra.Outcome withoutJoint(
      Configuration from, List<ConfigurationChange> changes) {
    return switch (ConfigurationAlgebra.enterJoint(from, changes)) {
      case ConfigurationAlgebra.Changed(Configuration joint) ->
          ConfigurationAlgebra.leaveJoint(joint);
      case ConfigurationAlgebra.Refused refused -> refused;
    };
  }

  // Replication.

  public static boolean hintTakenForMatch(Progress progress, long rejected, long retryFrom) {
    progress.accepted(retryFrom - 1, 0);
    return progress.rejected(rejected, retryFrom);
  }

  // The disk.

  private static final Map<NodeStorage, List<PersistBatch>> UNWRITTEN = new WeakHashMap<>();

  /** Reports batches as written at once, but writes them only when the next batches arrive. */
  public static synchronized WriteResult writtenWithTheNext(
      NodeStorage storage, List<PersistBatch> batches) throws IOException {
    List<PersistBatch> before = UNWRITTEN.put(storage, batches);
    return before == null ? WriteResult.ALL_WRITTEN : storage.write(before);
  }

  /** The number of the newest batch, written or not. */
  public static long newest(PersistBatch written, int waiting) {
    return written.number() + waiting;
  }

  /** Drops the last batch when several batches share a write. */
  public static WriteResult withoutTheLast(NodeStorage storage, List<PersistBatch> batches)
      throws IOException {
    return storage.write(batches.size() > 1 ? batches.subList(0, batches.size() - 1) : batches);
  }

  /** Splits one write in two: first the entries, then the hard state. */
  public static WriteResult entriesBeforeHardState(NodeStorage storage, List<PersistBatch> batches)
      throws IOException {
    var entries = new ArrayList<PersistBatch>();
    var hardStates = new ArrayList<PersistBatch>();
    for (PersistBatch it : batches) {
      entries.add(
          new PersistBatch(
              it.number(),
              it.snapshotChunk(),
              it.truncateFrom(),
              it.entries(),
              Optional.empty(),
              it.compactTo(),
              it.removed(),
              it.staticPeers(),
              it.promisedNanos()));
      hardStates.add(
          new PersistBatch(
              it.number(),
              Optional.empty(),
              OptionalLong.empty(),
              List.of(),
              it.hardState(),
              OptionalLong.empty(),
              OptionalLong.empty(),
              Optional.empty(),
              OptionalLong.empty()));
    }
    // Only the first write can refuse a snapshot, and the member must still learn of that.
    WriteResult result = storage.write(entries);
    storage.write(hardStates);
    return result;
  }

  /** Gives a reformatted disk the same identity as before. */
  public static Object sameIncarnation(Supplier<UUID> drawn) {
    return new UUID(0, 0);
  }

  // Leases.

  private static final Map<Object, Map<Object, Object>> WAITING = new WeakHashMap<>();

  /** Delays each put into the owner's queue until the next put for the same lease. */
  public static synchronized void putWithTheNext(
      LeaseQueue<Object> queue, long id, Object value, Object owner) {
    Object before = WAITING.computeIfAbsent(owner, _ -> new HashMap<>()).put(id, value);
    if (before != null) {
      queue.put(id, before);
    }
  }

  /** Allows a read without confirming that the member is still the leader. */
  public static CompletableFuture<Reply> readAtOnce(
      RaftMember member, boolean lease, Executor starter) {
    return CompletableFuture.completedFuture(new Reply.ReadReady(0, 0));
  }

  // Watches.

  /** Omits the fragment flag, which says that more events of the revision follow. */
  public static WatchResponse.Builder asWhole(WatchResponse.Builder answer, boolean fragment) {
    return answer;
  }

  // Standby clusters.

  public static Optional<List<Entry>> readToTheEnd(
      CommittedLogReader.Log log, long first, long last, int maxBytes) {
    return log.read(first, Long.MAX_VALUE, maxBytes);
  }

  public static boolean isOfEpoch(StandbyCommand.Copy copy, Lineage lineage) {
    return !lineage.ownsEpoch() && copy.epoch().equals(lineage.epochs().id());
  }

  public static ClusterRoleState handOverAgain(
      ClusterRoleState standing, StandbyCommand.HandOver handOver, EpochHistory epochs) {
    return handOver.ends(epochs) ? standing.withoutEpoch().after(handOver, epochs) : standing;
  }

  public static boolean acceptsWritesIfFenced(ClusterRoleState standing) {
    return !standing.role().copies();
  }

  public static boolean isAnyEpoch(Optional<UUID> ended, Object current) {
    return ended.isPresent();
  }

  // The operator.

  /** The configuration as the member with the lowest ordinal knows it. */
  public static ConfigurationView viewOfFirstNode(NodeStatus leader, Observation seen) {
    return seen.nodes().values().stream()
        .flatMap(node -> node.asOptional().stream())
        .filter(node -> node.state().equals(NodeStatus.ACTIVE))
        .findFirst()
        .orElse(leader)
        .configuration();
  }

  // What the operator sees.

  /** Treats each read replica as a learner that is ready to become a voter. */
  public static List<MemberJoinState> ordinalsWithReadReplicas(Situation situation) {
    return Stream.concat(
            situation.desiredOrdinals().stream(),
            situation.configuration().learners().stream()
                .filter(situation::isReadReplica)
                .map(replica -> new MemberJoinState.Ready(Integer.MAX_VALUE, replica)))
        .toList();
  }

  // Pending commands.

  /** Ends the commands that already wait at the index, as if another entry had been executed. */
  public static Object supersedeEarlier(
      Map<Object, Object> commands,
      Object index,
      Object later,
      BiFunction<Object, Object, Object> merge,
      PendingRequests pending) {
    if (commands.containsKey(index)) {
      pending.executed(List.of(new ApplyResult((Long) index, 0, new byte[0])));
    }
    return commands.merge(index, later, merge);
  }

  public static boolean isOfOtherAttempt(long tag, long roleVersion) {
    return (short) tag != roleVersion;
  }

  public static List<String> onlyEndpoints(List<String> endpoints, List<String> unusedMemberUrls) {
    return endpoints;
  }
}
