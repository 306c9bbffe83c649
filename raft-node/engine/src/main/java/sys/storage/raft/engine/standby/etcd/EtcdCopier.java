package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.ReplicationLag;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.EtcdBatch;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * Proposes etcd's revisions and leases, and notices when only a snapshot can bring the copy up to
 * date. Each proposal names the version that the copy had before etcd was asked, so an answer that
 * another leader has overtaken changes nothing. Not thread-safe.
 */
final class EtcdCopier implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EtcdCopier.class);

  private static final Duration WAIT_FOR_REVISIONS = Duration.ofMillis(200);

  /**
   * How long a full cluster waits before it tries a snapshot. The memory may be full only because a
   * member's own snapshot holds on to the history.
   */
  private static final Duration WAIT_FOR_MEMORY = Duration.ofMinutes(1);

  /** All revisions of one etcd form one sequence, so the lag needs no epochs. */
  private static final UUID EPOCH = EpochHistory.NONE.id();

  private final LocalClusterAccess cluster;
  private final ReadableState state;
  private final EtcdLoader loader;
  private final HistoryGuard history;
  private final ReplicationLag lag;
  private final EtcdLeaseMirror leases;
  private final CopyMemory memory;
  private OptionalLong fullSinceNanos = OptionalLong.empty();
  private Optional<EtcdClient.Watch> watch = Optional.empty();

  /** The last revision that the watch has delivered, or the one before its start. */
  private long watched;

  EtcdCopier(
      LocalClusterAccess cluster, EtcdLoader loader, HistoryGuard history, ReplicationLag lag) {
    this.history = history;
    this.cluster = cluster;
    this.state = cluster.state();
    this.loader = loader;
    this.lag = lag;
    this.leases = new EtcdLeaseMirror(state);
    this.memory = new CopyMemory(cluster);
  }

  /** The cluster's revision, in etcd's numbering. */
  long revision() {
    return EtcdRevisions.toEtcd(state.revision());
  }

  EtcdSource source() throws IOException {
    return new FindingsLog(cluster).source();
  }

  /**
   * Asks for etcd's revision.
   *
   * @throws CopyRefused if this cluster must not copy the etcd that answers
   */
  EtcdClient.Head head(EtcdClient etcd) throws IOException, InterruptedException {
    Optional<EtcdSource> seen = state.lineage().etcd();
    long ours = state.revision();
    long askedMillis = TimeUnit.NANOSECONDS.toMillis(cluster.wallNanos());
    EtcdClient.Head head = etcd.head();
    long theirs = EtcdRevisions.fromEtcd(head.revision());
    Optional<String> refusal = state.lineage().refusalOfEtcd(head.clusterId(), ours, theirs);
    if (refusal.isPresent()) {
      if (seen.isPresent() && isSource(head) && !state.lineage().ownsEpoch()) {
        // A restored etcd will reach our revision again, but with other writes.
        throw history.hold(
            seen.get(),
            "its revision went back from %d to %d"
                .formatted(EtcdRevisions.toEtcd(ours), head.revision()));
      }
      throw new CopyRefused(refusal.get());
    }
    lag.confirmed(EPOCH, theirs, theirs, askedMillis);
    noteCopied();
    return head;
  }

  boolean isSource(EtcdClient.Head head) {
    return state.lineage().etcd().filter(it -> it.clusterId() == head.clusterId()).isPresent();
  }

  private void noteCopied() {
    if (loader.reason().isEmpty()) {
      lag.copied(EPOCH, state.revision());
    }
  }

  /**
   * Copies one batch of revisions if the cluster is behind, and returns whether it has caught up.
   */
  boolean copyTowards(EtcdClient etcd, long target) throws IOException, InterruptedException {
    if (revision() < target) {
      try {
        copyBatch(etcd);
      } catch (EtcdClient.Compacted | EtcdClient.TooLarge e) {
        close();
        loader.request(String.valueOf(e.getMessage()));
      } catch (DataTooLarge e) {
        loader.requestAfter(e);
        throw e;
      }
    }
    return revision() >= target;
  }

  private void copyBatch(EtcdClient etcd) throws IOException, InterruptedException {
    requireRoom();
    if (watch.isEmpty() || watched != revision()) {
      close();
      watched = revision();
      watch = Optional.of(etcd.watch(watched + 1));
      // A watch ends with the process that serves it, so this check holds for all its events.
      history.checkSample(etcd);
    }
    long version = source().version();
    List<EtcdClient.Revision> revisions = fitting(watch.orElseThrow().next(WAIT_FOR_REVISIONS));
    var batch = new EtcdBatch();
    leases.addNamed(etcd, revisions, batch);
    for (EtcdClient.Revision next : revisions) {
      if (next.number() != watched + 1) {
        log.warn(
            "etcd's watch went from revision {} to {}, so a snapshot is needed",
            watched,
            next.number());
        throw new EtcdClient.Compacted("etcd's watch has omitted revision " + (watched + 1));
      }
      batch.revision(next.number(), next.events());
      watched = next.number();
    }
    propose(batch, version, EtcdRevisions.fromEtcd(watched));
    Lineage lineage = state.lineage();
    if (lineage.hasEtcdCopy() && !lineage.canExtendEtcdCopy()) {
      log.warn("the copy of etcd is in doubt, because one of etcd's events contradicts it");
    }
    noteCopied();
  }

  /**
   * Refuses to copy while the memory is full, and asks for a snapshot if that lasts. The watch
   * would repeat the growth, so only a snapshot shows whether etcd has shrunk since.
   */
  private void requireRoom() throws IOException {
    long sinceNanos = fullSinceNanos.orElseGet(cluster::nanos);
    fullSinceNanos = OptionalLong.empty();
    if (!memory.isFull()) {
      return;
    }
    String refusal = memory.refusal(state.memoryBytes());
    if (cluster.nanos() - sinceNanos >= WAIT_FOR_MEMORY.toNanos()) {
      throw new DataTooLarge(refusal);
    }
    fullSinceNanos = OptionalLong.of(sinceNanos);
    throw new CopyRefused(refusal);
  }

  /** Returns the first revisions that fit into the memory. The next watch repeats the others. */
  private List<EtcdClient.Revision> fitting(List<EtcdClient.Revision> revisions)
      throws EtcdClient.TooLarge {
    long room = memory.roomForBatch();
    for (int count = 0; count < revisions.size(); count++) {
      room -= memory.growth(revisions.get(count));
      if (room < 0 && count == 0) {
        throw new EtcdClient.TooLarge(
            "the history of etcd's revision %d does not fit into the memory"
                .formatted(revisions.getFirst().number()));
      }
      if (room < 0) {
        close();
        return revisions.subList(0, count);
      }
    }
    return revisions;
  }

  /** See {@link EtcdLeaseMirror#addChanges}. Returns whether the leases were already the same. */
  boolean copyLeases(EtcdClient etcd, int refreshed) throws IOException, InterruptedException {
    long version = source().version();
    var batch = new EtcdBatch();
    leases.addChanges(etcd, refreshed, batch);
    boolean same = batch.isEmpty();
    propose(batch, version, state.revision());
    return same;
  }

  private void propose(EtcdBatch batch, long version, long reached)
      throws IOException, InterruptedException {
    if (!batch.isEmpty()) {
      long currentAt = lag.currentAt(EPOCH, reached).orElse(0);
      for (StandbyCommand command : batch.commands(version, currentAt, cluster.newId())) {
        cluster.execute(command);
      }
    }
  }

  /** Returns whether the copy has etcd's users and roles, and requests a snapshot if not. */
  boolean checkUsers(EtcdClient etcd) throws IOException, InterruptedException {
    boolean same = AccountComparison.areSame(state, etcd);
    if (!same) {
      loader.request("etcd's users or roles have changed");
    }
    return same;
  }

  /** Ends the watch. The next batch starts another. */
  @Override
  public void close() {
    watch.ifPresent(EtcdClient.Watch::close);
    watch = Optional.empty();
  }
}
