package sys.storage.raft.engine.store.scratch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.Bootstrap;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberDependencies;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.member.ThreadLanes;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.StorageOptions;
import sys.storage.raft.engine.storage.WriteResult;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.lease.StoredLeases;
import sys.storage.raft.engine.store.query.QueryExecutor;

/** A store of one voter, which shares nothing with the member's own store except the code. */
public final class ScratchStore implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ScratchStore.class);
  private static final Path ROOT = Path.of("/rehearsal");
  private static final int SEGMENT_BYTES = 128 << 10;
  private static final long ELECTION_TIMEOUT_MILLIS = 300;
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final MemberOptions options =
      MemberOptions.of(
              ELECTION_TIMEOUT_MILLIS,
              Duration.ofDays(1),
              HistoryLimits.DEFAULTS.historyRevisions())
          .withStorage(new StorageOptions(SEGMENT_BYTES, false));
  private final DataDirectory directory;
  private final RaftNode node;
  private final Store store;

  public ScratchStore() throws IOException {
    directory = DataDirectory.open(new ScratchDisk(), ROOT, "rehearsal");
    node = new RaftNode(directory, options);
    var account = new MemoryAccount(ProcessLimits.ofThisProcess(), ROOT, MemoryAccount.PATIENCE);
    store =
        new Store(
            node,
            (_, _, _) -> Optional.empty(),
            new StoredLeases(state),
            new QueryExecutor(state, account),
            Scheduler.SYSTEM,
            account);
  }

  /** Blocks until the store takes the requests of the etcd API. */
  public void start()
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    // RaftNode.bootstrap would report a new cluster in the member's log.
    List<Entry> entries = List.of(Bootstrap.firstEntry(node.self(), 1));
    NodeStorage.format(
            directory,
            UUID.randomUUID(),
            entries,
            Bootstrap.HARD_STATE,
            options.storage(),
            Runnable::run)
        .close();
    var quiet = new Bystander();
    node.start(
        new MemberDependencies(
            new ThreadLanes(quiet), ThreadLocalRandom.current(), state, _ -> {}, quiet, quiet));
    RaftMember member = node.member().orElseThrow();
    long millis = LIMIT.toMillis();
    member.awaitStatus(it -> it.role() == Role.LEADER, LIMIT).get(millis, TimeUnit.MILLISECONDS);
    member
        .changeRules(
            new ReplicatedSettings(FeatureLevel.HIGHEST, options.state())
                .with(ClusterSecret.random()))
        .get(millis, TimeUnit.MILLISECONDS);
  }

  public Store store() {
    return store;
  }

  public ReadableState state() {
    return state;
  }

  @Override
  public void close() throws IOException {
    node.stop();
    node.close();
    state.close();
  }

  /** Counts nothing, and lets the process live, because no client depends on this store. */
  private static final class Bystander implements MemberListener, FatalErrorHandler {

    @Override
    public void turned(List<Event> events, Effects effects) {}

    @Override
    public void written(List<PersistBatch> batches, WriteResult result, long nanos) {}

    @Override
    public void restartAs(String role) {}

    @Override
    public void storageFailed(Throwable cause) {
      invariantViolated(cause);
    }

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      invariantViolated(cause);
    }

    @Override
    public void invariantViolated(Throwable cause) {
      log.debug("the store of the rehearsal has failed", cause);
    }
  }
}
