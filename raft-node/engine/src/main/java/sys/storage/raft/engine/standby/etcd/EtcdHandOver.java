package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmType;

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
  private final HistoryGuard history;
  private final SwitchAlarms alarms;
  private final RepeatedCheck check;
  private final Confirmations confirmations;
  private final long roleVersion;
  private final Consumer<String> progress;
  private final EtcdShutdown shutdown;
  private final long begunNanos;

  /**
   * The reason why this attempt must end. The leader remembers it, because etcd may be gone before
   * the end of the attempt is committed.
   */
  private volatile Optional<String> objection = Optional.empty();

  /** The alarms that etcd had besides ours, when this leader first looked under it. */
  private Optional<Set<AlarmMember>> otherAlarms = Optional.empty();

  /** Moves on to another member of etcd when one cannot be verified. */
  private int failedVerifications;

  EtcdHandOver(EtcdMoveParts parts, long roleVersion, Consumer<String> progress) {
    this.cluster = parts.cluster();
    this.copier = parts.copier();
    this.loader = parts.loader();
    this.history = parts.history();
    this.alarms = parts.alarms();
    this.check = parts.check();
    this.confirmations = parts.confirmations();
    this.roleVersion = roleVersion;
    this.progress = progress;
    this.shutdown = new EtcdShutdown(cluster::nanos);
    this.begunNanos = cluster.nanos();
  }

  /** The code with which a person confirms the shutdown. It holds for one attempt. */
  static String shutdownCode(UUID cluster, long roleVersion) {
    return Confirmations.Subject.SHUTDOWN.code(cluster, roleVersion);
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
      history.requireNoHold();
      if (!hasObjection() && source.sealed()) {
        awaitShutdown(etcd, source, forced);
      } else if (!hasObjection()) {
        seal(etcd);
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
  private void seal(EtcdClient etcd) throws IOException, InterruptedException {
    progress.accept("stopping etcd's writes, and taking its last revisions: keep etcd running");
    var _ = copier.head(etcd);
    if (!alarms.sweep(etcd, roleVersion).raised()) {
      var _ = check.require(etcd);
      // A change of the accounts needs a person if it is first seen under the alarm.
      if (!copier.checkUsers(etcd)) {
        objection = loader.reason();
        return;
      }
      alarms.raise(etcd, roleVersion);
    }
    EtcdSource source = copier.source();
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
      commitSeal(etcd, source);
    }
  }

  /** Checks etcd once more, because its database may have grown up to the alarm. */
  private void commitSeal(EtcdClient etcd, EtcdSource source)
      throws IOException, InterruptedException {
    EtcdCheck last = check.require(etcd);
    otherAlarms = Optional.of(last.alarms());
    List<String> urls = EtcdSurvey.urls(last.survey().members());
    objection = changeSinceAlarm(etcd, urls);
    if (!hasObjection()) {
      cluster.execute(new StandbyCommand.SealEtcd(roleVersion, source.version(), urls));
    }
    if (cluster.state().lineage().isSealed()) {
      progress.accept("the cluster has all of etcd's data: stop etcd");
    }
  }

  private void awaitShutdown(EtcdClient etcd, EtcdSource source, boolean forced)
      throws IOException, InterruptedException {
    String code = shutdownCode(cluster.id(), roleVersion);
    boolean confirmedBefore = confirmations.has(code);
    boolean stopped =
        switch (shutdown.look(etcd, source)) {
          case EtcdShutdown.Running(List<EtcdClient.Probe> answers) -> {
            EtcdClient.Probe first = answers.getFirst();
            progress.accept(
                "the cluster has all of etcd's data: stop etcd, which still answers at "
                    + first.url()
                    + (first.clusterId().isPresent() ? "" : " (" + first.detail() + ")"));
            if (confirmedBefore) {
              confirmations.discard(code); // It was wrong, and must not cover a later partition.
            }
            verify(etcd, source, answers);
            yield false;
          }
          case EtcdShutdown.Unproven(String missing) -> {
            progress.accept(
                "etcd does not answer, but nothing proves that it has stopped (%s). Once you know that all its processes have ended, confirm the shutdown. %s"
                    .formatted(missing, Remedy.CONFIRM.text(code)));
            yield confirmations.has(code);
          }
          case EtcdShutdown.Undecided _ -> {
            progress.accept("checking whether all members of etcd have stopped");
            yield false;
          }
          case EtcdShutdown.Stopped _ -> true;
        };
    if (!hasObjection() && (forced || stopped)) {
      cluster.execute(new StandbyCommand.TakeOverEtcd(source.version(), cluster.newId()));
    }
  }

  /** Asks a member that still answers, since the endpoints may already lead to this cluster. */
  private void verify(EtcdClient etcd, EtcdSource source, List<EtcdClient.Probe> answers)
      throws IOException, InterruptedException {
    List<String> trusted =
        answers.stream()
            .map(EtcdClient.Probe::url)
            .filter(url ->
                etcd.endpoints().contains(url)
                    || source.findings().addresses().urls().contains(url))
            .toList();
    if (trusted.isEmpty()) {
      return;
    }
    try {
      objection =
          changeSinceAlarm(
              etcd.at(trusted.get(failedVerifications % trusted.size())), source.memberUrls());
    } catch (CopyRefused | PrimaryClient.LoginRefused e) {
      throw e;
    } catch (IOException e) {
      // The last members of an etcd that is being shut down have no majority.
      log.debug("etcd cannot confirm that it is unchanged: {}", e.getMessage());
      failedVerifications++;
    }
  }

  /**
   * The alarm does not stop changes of users or members. A client may disarm it, and before 3.6
   * another alarm displaces it.
   */
  private Optional<String> changeSinceAlarm(EtcdClient etcd, List<String> memberUrls)
      throws IOException, InterruptedException {
    if (copier.head(etcd).revision() != copier.revision()) {
      return Optional.of("etcd has accepted a write after its writes were stopped");
    }
    if (!copier.checkUsers(etcd)) {
      return loader.reason();
    }
    SwitchAlarms.Found found = alarms.sweep(etcd, roleVersion);
    if (!found.raised()) {
      return Optional.of("someone has disarmed the alarm that stops etcd's writes");
    }
    otherAlarms = otherAlarms.or(() -> Optional.of(found.others()));
    if (!otherAlarms.orElseThrow().equals(found.others())
        || found.others().stream().anyMatch(it -> it.getAlarm() == AlarmType.CORRUPT)) {
      return Optional.of("etcd's other alarms have changed");
    }
    if (!etcd.refusesWrites()) {
      return Optional.of("etcd accepts writes, although it lists the alarm that stops them");
    }
    return memberUrls.containsAll(EtcdSurvey.urls(etcd.members()))
        ? Optional.empty()
        : Optional.of("etcd's members have changed");
  }
}
