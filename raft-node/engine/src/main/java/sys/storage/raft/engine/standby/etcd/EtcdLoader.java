package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.PrimarySnapshotLoader;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;

/**
 * Loads snapshots of an etcd, with pauses that keep failing attempts cheap for it. Not thread-safe.
 */
final class EtcdLoader implements AutoCloseable {
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
  private static final Duration LOOK = Duration.ofMillis(200);

  /** After a refusal, the next download waits this many times as long as the last one took. */
  private static final int PAUSE_PER_DOWNLOAD = 10;

  private final LocalClusterAccess cluster;
  private final EtcdSnapshots snapshots;
  private final Consumer<String> progress;
  private Optional<PrimarySnapshotLoader> load = Optional.empty();
  private Optional<String> request = Optional.empty();
  private Optional<IOException> failure = Optional.empty();
  private long nextNanos;

  /** Doubles with each failure, until a load is complete. */
  private long backOffNanos = SHORTEST_PAUSE.toNanos();

  EtcdLoader(LocalClusterAccess cluster, EtcdSnapshots snapshots, Consumer<String> progress) {
    this.cluster = cluster;
    this.snapshots = snapshots;
    this.progress = progress;
    this.nextNanos = cluster.nanos();
  }

  void request(String reason) {
    request = Optional.of(reason);
  }

  /**
   * Requests a new snapshot. Only a snapshot gets past a revision that the cluster cannot hold,
   * once its data is deleted.
   */
  void requestAfter(DataTooLarge obstacle) {
    request("etcd had data that this cluster cannot hold");
    failure = Optional.of(obstacle);
  }

  /** Why a snapshot is needed, if one is. */
  Optional<String> reason() {
    if (cluster.state().lineage().etcdFindings().history() instanceof EtcdFindings.Replaceable) {
      return Optional.of("a person has given up the copy");
    }
    return cluster.state().lineage().canExtendEtcdCopy()
        ? request
        : Optional.of("the cluster has no usable copy of etcd");
  }

  boolean isLoading() {
    return load.isPresent();
  }

  /** Fetches a snapshot. During the pause after a failure, it throws that failure again. */
  Duration begin(EtcdClient etcd, long clusterId) throws IOException, InterruptedException {
    long begunNanos = cluster.nanos();
    if (begunNanos - nextNanos < 0 && failure.isPresent()) {
      throw failure.get();
    }
    // A refusal stays in the status until a snapshot shows that its cause is gone.
    Consumer<String> shown =
        failure.filter(DataTooLarge.class::isInstance).isPresent() ? _ -> {} : progress;
    shown.accept("waiting for a snapshot, because " + reason().orElse("one was requested"));
    if (begunNanos - nextNanos < 0) {
      return LOOK;
    }
    try {
      PrimaryClient.Snapshot snapshot = snapshots.fetch(etcd, clusterId, shown);
      load = Optional.of(new PrimarySnapshotLoader(cluster, snapshot));
      var memory = new CopyMemory(cluster);
      if (snapshot.memoryBytes() > memory.dataLimit()) {
        close();
        throw new DataTooLarge(memory.refusal(snapshot.memoryBytes()));
      }
    } catch (IOException e) {
      backOff(
          e, (cluster.nanos() - begunNanos) * (e instanceof DataTooLarge ? PAUSE_PER_DOWNLOAD : 1));
      throw e;
    }
    failure = Optional.empty();
    return Duration.ZERO;
  }

  /** Proposes the next part. */
  void advance() throws IOException, InterruptedException {
    PrimarySnapshotLoader loading = load.orElseThrow();
    Optional<EtcdSource> before = cluster.state().lineage().etcd();
    boolean goesOn = false;
    try {
      goesOn = loading.advance();
      progress.accept(loading.progress());
    } catch (IOException e) {
      backOff(e, 0);
      throw e;
    } finally {
      if (!goesOn) {
        close();
      }
    }
    nextNanos = cluster.nanos() + SHORTEST_PAUSE.toNanos();
    if (!goesOn && !cluster.state().lineage().etcd().equals(before)) {
      request = Optional.empty();
      backOffNanos = SHORTEST_PAUSE.toNanos();
    }
  }

  private void backOff(IOException cause, long wantedNanos) {
    failure = Optional.of(cause);
    nextNanos = cluster.nanos() + Math.clamp(wantedNanos, backOffNanos, LONGEST_PAUSE.toNanos());
    backOffNanos = Math.min(2 * backOffNanos, LONGEST_PAUSE.toNanos());
  }

  @Override
  public void close() {
    load.ifPresent(PrimarySnapshotLoader::close);
    load = Optional.empty();
  }
}
