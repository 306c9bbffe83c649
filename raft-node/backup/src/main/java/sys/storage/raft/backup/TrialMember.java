package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberDependencies;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.ThreadLanes;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.format.SnapshotBodyStart;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.storage.WriteResult;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.engine.storage.snapshot.SnapshotStore;

/**
 * A temporary member without ports. The member starts with an empty data directory, and then
 * becomes the only voter of a cluster that exists only for the trial.
 */
final class TrialMember implements AutoCloseable {

  private static final String NAME = "trial";
  private static final long ELECTION_TIMEOUT_MILLIS = 300;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final long LOOK_AGAIN_MILLIS = 50;

  private final DataDirectory data;
  private final RaftNode node;
  private final KeyValueState state;
  private final Failures failures;

  private TrialMember(DataDirectory data, RaftNode node, KeyValueState state, Failures failures) {
    this.data = data;
    this.node = node;
    this.state = state;
    this.failures = failures;
  }

  static TrialMember start(Path directory) throws IOException {
    var options =
        MemberOptions.of(
            ELECTION_TIMEOUT_MILLIS,
            Duration.ofHours(1),
            HistoryLimits.DEFAULTS.historyRevisions());
    var failures = new Failures();
    DataDirectory data = DataDirectory.open(directory, NAME);
    var member =
        new TrialMember(
            data, new RaftNode(data, options), new KeyValueState(options.state()), failures);
    try {
      member.node.start(
          new MemberDependencies(
              new ThreadLanes(failures),
              ThreadLocalRandom.current(),
              member.state,
              _ -> {},
              new Unheard(),
              failures));
      return member;
    } catch (IOException | RuntimeException e) {
      member.close();
      throw e;
    }
  }

  Path arrivingBackup() {
    return node.arrivingBackup();
  }

  /** Adopts {@link #arrivingBackup}. The next start creates a cluster from that backup. */
  void restore(UUID clusterId) throws IOException {
    RaftNode.BootstrapResult result = node.restore(clusterId, 0, node.self());
    if (result != RaftNode.BootstrapResult.CREATED) {
      throw new IllegalStateException("a new directory is not blank: " + result);
    }
  }

  /**
   * Returns the hash of the state as loaded from the snapshot, before any later entry was applied.
   *
   * @param index the log index of the snapshot
   */
  Optional<StateHash> restoredHash(long index) {
    return node.member().flatMap(member -> member.stateHashes().ofSnapshot(index));
  }

  /** Waits until the member serves linearizable reads, as clients of a restored cluster expect. */
  void awaitLeadership() throws IOException, InterruptedException {
    RaftMember member =
        node.member()
            .orElseThrow(() -> new IOException("restoring the backup did not create a cluster"));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (System.nanoTime() - deadline < 0 && !failures.first.isDone()) {
      try {
        if (member.readable(false, Runnable::run).get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS)
            instanceof ReadResult.Ready) {
          return;
        }
      } catch (ExecutionException | TimeoutException _) {
        // The loop retries the read.
      }
      Thread.sleep(LOOK_AGAIN_MILLIS);
    }
    throw new IOException(
        "the member restored from the backup did not become leader: "
            + failures.first.getNow("timed out after %d s".formatted(PATIENCE.toSeconds())));
  }

  /**
   * Returns the revision of the backup that {@link #restore} has adopted. The state cannot tell,
   * because a new cluster skips revisions.
   */
  long restoredRevision() throws IOException {
    try (SnapshotStore snapshots =
            SnapshotStore.open(
                data.disk(), data.snapshotDirectory(), data.clusterId().orElseThrow());
        SnapshotInput snapshot = snapshots.openNewest()) {
      return SnapshotBodyStart.revision(snapshot.body().readNBytes(SnapshotBodyStart.BYTES));
    }
  }

  long keys() {
    return state.size();
  }

  @Override
  public void close() throws IOException {
    try (state;
        node) {
      node.stop();
    }
  }

  /** Ignores all events, because a trial needs no monitoring. */
  private static final class Unheard implements MemberListener {

    @Override
    public void turned(List<Event> events, Effects effects) {}

    @Override
    public void written(List<PersistBatch> batches, WriteResult result, long nanos) {}
  }

  /** Records the first fatal error instead of exiting, so that the process can report the error. */
  private static final class Failures implements FatalErrorHandler {

    private final CompletableFuture<String> first = new CompletableFuture<>();

    private IllegalStateException failed(Throwable cause) {
      first.complete(cause.toString());
      return new IllegalStateException(cause);
    }

    @Override
    public void storageFailed(Throwable cause) {
      throw failed(cause);
    }

    @Override
    public void restartAs(String role) {}

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      first.complete(cause.toString());
    }

    @Override
    public void invariantViolated(Throwable cause) {
      throw failed(cause);
    }
  }
}
