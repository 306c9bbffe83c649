package sys.storage.raft.node.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.standby.LocalClusterAccess;
import sys.storage.raft.node.standby.PrimaryClient;
import sys.storage.raft.node.state.lineage.EtcdSource;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.lineage.StandbyCommand;
import sys.storage.raft.node.state.standby.DataTooLarge;

/**
 * The part of one switch in which etcd's writes are stopped: it takes the last revisions, seals the
 * copy, and takes over once etcd is shut down. Whatever would take long, such as a new snapshot,
 * ends the attempt instead, so that etcd gets its writes back meanwhile. Not thread-safe.
 */
final class EtcdHandOver {
  private static final Logger log = LoggerFactory.getLogger(EtcdHandOver.class);

  private static final Duration LOOK = Duration.ofMillis(200);

  /** How long the last checks may take before the attempt ends, and etcd gets its writes back. */
  private static final Duration TIME_TO_SEAL = Duration.ofSeconds(30);

  /** Bounds the pause. A lease with keys needs no lookup, because it had one at its latest put. */
  private static final int REFRESHED_LEASES = 512;

  private final LocalClusterAccess cluster;
  private final EtcdCopier copier;
  private final EtcdLoader loader;
  private final SwitchAlarms alarms;
  private final long roleVersion;
  private final Consumer<String> progress;
  private final EtcdShutdown shutdown;
  private final long begunNanos;

  /**
   * The reason why this attempt must end. The leader remembers it, because etcd may be gone before
   * the end of the attempt is committed.
   */
  private volatile Optional<String> objection = Optional.empty();

  EtcdHandOver(
      LocalClusterAccess cluster,
      EtcdCopier copier,
      EtcdLoader loader,
      SwitchAlarms alarms,
      long roleVersion,
      Consumer<String> progress) {
    this.cluster = cluster;
    this.copier = copier;
    this.loader = loader;
    this.alarms = alarms;
    this.roleVersion = roleVersion;
    this.progress = progress;
    this.shutdown = new EtcdShutdown(cluster::nanos);
    this.begunNanos = cluster.nanos();
  }

  boolean isOf(Lineage lineage) {
    return lineage.standing().version() == roleVersion;
  }

  boolean hasObjection() {
    return objection.isPresent();
  }

  /** Returns how long to wait before the next step. */
  Duration step(EtcdClient etcd, boolean forced) throws IOException, InterruptedException {
    EtcdSource source = copier.source();
    if (!source.sealed() && cluster.nanos() - begunNanos > TIME_TO_SEAL.toNanos()) {
      objection =
          Optional.of("the last checks took more than %d s".formatted(TIME_TO_SEAL.toSeconds()));
    }
    try {
      if (!hasObjection() && source.sealed()) {
        awaitShutdown(etcd, source, forced);
      } else if (!hasObjection()) {
        seal(etcd, source);
      }
    } catch (CopyRefused | DataTooLarge | PrimaryClient.LoginRefused e) {
      objection = Optional.of(String.valueOf(e.getMessage()));
    }
    if (hasObjection()) {
      log.warn("the switch from etcd starts again: {}", objection.orElseThrow());
      progress.accept(
          "keep etcd running, because the switch starts again: " + objection.orElseThrow());
      cluster.execute(new StandbyCommand.RestartSwitch(roleVersion));
    }
    return source.sealed() && isOf(cluster.state().lineage()) ? LOOK : Duration.ZERO;
  }

  /**
   * Stops etcd's writes, and seals the copy once it is complete. The seal names the version from
   * before the checks, so it holds only for what was checked.
   */
  private void seal(EtcdClient etcd, EtcdSource source) throws IOException, InterruptedException {
    progress.accept("stopping etcd's writes, and taking its last revisions: keep etcd running");
    var unused = copier.head(etcd);
    SwitchAlarms.Found found = alarms.sweep(etcd, roleVersion);
    found.requireNoForeignAlarm();
    if (!found.raised()) {
      alarms.raise(etcd, roleVersion);
    }
    boolean complete =
        loader.reason().isEmpty()
            && copier.copyTowards(etcd, copier.head(etcd).revision())
            && copier.source().equals(source)
            && copier.copyLeases(etcd, REFRESHED_LEASES)
            && copier.checkUsers(etcd);
    objection = loader.reason();
    if (complete) {
      objection = LeaseComparison.differences(cluster.state(), etcd).stream().findFirst();
    }
    if (complete && !hasObjection()) {
      cluster.execute(
          new StandbyCommand.SealEtcd(roleVersion, source.version(), etcd.memberUrls()));
      if (cluster.state().lineage().isSealed()) {
        progress.accept("the cluster has all of etcd's data: stop etcd");
      }
    }
  }

  private void awaitShutdown(EtcdClient etcd, EtcdSource source, boolean forced)
      throws IOException, InterruptedException {
    Optional<EtcdClient.Probe> answer =
        shutdown.look(etcd, source.clusterId(), source.memberUrls());
    if (answer.filter(it -> etcd.endpoints().contains(it.url())).isPresent()) {
      verify(etcd);
    }
    progress.accept(
        answer
            .map(
                it ->
                    "the cluster has all of etcd's data: stop etcd, which still answers at "
                        + it.url()
                        + (it.clusterId().isPresent() ? "" : " (" + it.detail() + ")"))
            .orElse("etcd no longer answers, and the cluster takes over if that lasts"));
    if (!hasObjection() && (forced || shutdown.isComplete())) {
      cluster.execute(new StandbyCommand.TakeOverEtcd(source.version(), cluster.newId()));
    }
  }

  /**
   * Checks that etcd has not changed since the seal. The alarm does not stop changes of users, and
   * a client of etcd may disarm it.
   */
  private void verify(EtcdClient etcd) throws IOException, InterruptedException {
    try {
      if (copier.head(etcd).revision() != copier.revision()) {
        objection = Optional.of("etcd has accepted a write after its writes were stopped");
      } else if (!alarms.sweep(etcd, roleVersion).raised()) {
        objection = Optional.of("someone has disarmed the alarm that stops etcd's writes");
      } else if (!copier.checkUsers(etcd)) {
        objection = loader.reason();
      }
    } catch (CopyRefused | PrimaryClient.LoginRefused e) {
      throw e;
    } catch (IOException e) {
      // The last members of an etcd that is being shut down have no majority.
      log.debug("etcd cannot confirm that it is unchanged: {}", e.getMessage());
    }
  }
}
