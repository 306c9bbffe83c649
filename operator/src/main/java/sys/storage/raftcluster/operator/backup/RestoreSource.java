package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RestoreSpec;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Where the files are that {@code spec.restoreFrom} means.
 *
 * @param name a backup, a folder or a cluster, as {@code raft-node send-backup} takes it
 */
record RestoreSource(DestinationSpec destination, String name) {

  static LookupResult<RestoreSource> find(KubernetesClient client, RaftCluster restored) {
    RestoreSpec wanted = restored.getSpec().restoreFrom();
    if (wanted.revision() != 0) {
      return new LookupResult.Unreachable<>(
          "restoreFrom.revision counted one lower than etcdctl, changes and rewind: replace it with etcdRevision, which takes their number. The same state is etcdRevision: %d"
              .formatted(wanted.revision() + 1));
    }
    if (!wanted.backup().isEmpty()) {
      return ofBackup(client, restored);
    }
    return wanted.cluster().isEmpty()
        ? new LookupResult.Value<>(new RestoreSource(wanted.destination(), wanted.name()))
        : ofCluster(client, restored);
  }

  private static LookupResult<RestoreSource> ofCluster(
      KubernetesClient client, RaftCluster restored) {
    RestoreSpec wanted = restored.getSpec().restoreFrom();
    if (wanted.destination().asked()) {
      // A cluster of that name in this namespace need not be the one that wrote there.
      return new LookupResult.Value<>(new RestoreSource(wanted.destination(), wanted.cluster()));
    }
    DestinationSpec own = restored.getSpec().backup().destination();
    return original(client, restored, wanted.cluster())
        .filter(it -> it.getSpec().backup().destination().asked())
        .map(it ->
            new RestoreSource(it.getSpec().backup().destination(), BackupHistory.folderOf(it)))
        .or(() -> Optional.of(new RestoreSource(own, wanted.cluster())).filter(_ -> own.asked()))
        .<LookupResult<RestoreSource>>map(LookupResult.Value::new)
        .orElseGet(() ->
            new LookupResult.Unreachable<>(
                "there is no RaftCluster %s with backups here: set restoreFrom.destination to the place of its files"
                    .formatted(wanted.cluster())));
  }

  private static LookupResult<RestoreSource> ofBackup(
      KubernetesClient client, RaftCluster restored) {
    RestoreSpec wanted = restored.getSpec().restoreFrom();
    String namespace = restored.getMetadata().getNamespace();
    Optional<RaftBackup> found =
        ByName.get(client.resources(RaftBackup.class).inNamespace(namespace), wanted.backup())
            .filter(it -> it.progress().phase() == BackupPhase.SUCCEEDED);
    if (found.isEmpty()) {
      return new LookupResult.Unreachable<>(
          "there is no successful RaftBackup %s in namespace %s"
              .formatted(wanted.backup(), namespace));
    }
    RaftBackupStatus backup = found.get().progress();
    Optional<RaftCluster> original = original(client, restored, found.get().getSpec().cluster());
    DestinationSpec ofOriginal =
        original.map(it -> it.getSpec().backup().destination()).orElse(DestinationSpec.NONE);
    if (wanted.namesMoment()
        && original.filter(it -> archivesElsewhere(it, found.get(), wanted)).isPresent()) {
      return new LookupResult.Value<>(
          new RestoreSource(ofOriginal, BackupHistory.folderOf(original.get())));
    }
    if (wanted.namesMoment() && original.isEmpty() && found.get().getSpec().destination().asked()) {
      Optional<RestoreSource> archive = besideScheduled(client, found.get());
      if (archive.isPresent()) {
        return new LookupResult.Value<>(archive.get());
      }
    }
    // The log after a backup may be encrypted with a later key than the backup itself.
    return new LookupResult.Value<>(
        new RestoreSource(
            backup
                .destination()
                .withKeysOf(ofOriginal)
                .withKeysOf(restored.getSpec().backup().destination()),
            backup.name()));
  }

  /**
   * A backup with a destination of its own has no log beside it. Any other has the log until the
   * cluster's destination changed.
   */
  private static boolean archivesElsewhere(
      RaftCluster original, RaftBackup backup, RestoreSpec wanted) {
    BackupSpec present = original.getSpec().backup();
    boolean sinceThen =
        !wanted.time().isEmpty()
            && ClusterCondition.ARCHIVED
                .in(original)
                .filter(it ->
                    !Instant.parse(it.getLastTransitionTime())
                        .isAfter(Instant.parse(wanted.time())))
                .isPresent();
    return present.archive()
        && backup.progress().name().startsWith(BackupHistory.folderOf(original))
        && !present.destination().isSamePlace(backup.progress().destination())
        && (backup.getSpec().destination().asked() || sinceThen);
  }

  /** Once a cluster is gone, its scheduled backups still show where it archived the log. */
  private static Optional<RestoreSource> besideScheduled(
      KubernetesClient client, RaftBackup named) {
    String name = named.progress().name();
    String folder = name.substring(0, name.indexOf('/') + 1);
    return client
        .resources(RaftBackup.class)
        .inNamespace(named.getMetadata().getNamespace())
        .withLabel(BackupPods.SCHEDULED)
        .list()
        .getItems()
        .stream()
        .filter(it -> Unreadable.why(it).isEmpty() && it.progress().name().startsWith(folder))
        .max(Comparator.comparing(BackupHistory::timeOf))
        .map(it -> new RestoreSource(it.progress().destination(), folder));
  }

  /** Returns empty for the restored cluster itself, which may have the old one's name. */
  private static Optional<RaftCluster> original(
      KubernetesClient client, RaftCluster restored, String name) {
    return ByName.get(
            client.resources(RaftCluster.class).inNamespace(restored.getMetadata().getNamespace()),
            name)
        .filter(it -> Unreadable.why(it).isEmpty() && ScheduledBackups.isCreated(it));
  }
}
