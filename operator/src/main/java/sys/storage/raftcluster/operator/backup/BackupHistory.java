package sys.storage.raftcluster.operator.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * The RaftBackups that name a RaftCluster. Some may hold the data of another cluster ID: that of an
 * earlier RaftCluster of the same name, or of the original of a copy.
 *
 * @param folder where the backups of this cluster ID are, with a trailing slash
 * @param own the cluster's destination. A backup elsewhere says nothing about it
 * @param all newest first. Of a long history, only those that a question here can concern
 */
record BackupHistory(String folder, DestinationSpec own, List<RaftBackup> all) {

  private static final int ID_LENGTH = 8;

  /** More names would not fit into the result of a backup pod. */
  private static final int MOST_CHECKED = 30;

  /** How many backups of each kind are kept in memory. */
  private static final int MOST_OF_A_KIND = 100;

  private static final int BATCH = 1_000;

  /** Returns the folder of a cluster's backups, with a trailing slash. */
  static String folderOf(RaftCluster cluster) {
    String id = ScheduledBackups.clusterId(cluster);
    return "%s-%s/"
        .formatted(
            cluster.getMetadata().getName(), id.substring(0, Math.min(ID_LENGTH, id.length())));
  }

  static BackupHistory of(RaftCluster cluster, Stream<RaftBackup> backups) {
    String name = cluster.getMetadata().getName();
    var none =
        new BackupHistory(folderOf(cluster), cluster.getSpec().backup().destination(), List.of());
    return backups
        .filter(it -> Unreadable.why(it).isEmpty() && it.getSpec().cluster().equals(name))
        .gather(Gatherers.windowFixed(BATCH))
        .reduce(none, BackupHistory::with, (a, b) -> a.with(b.all));
  }

  private BackupHistory with(List<RaftBackup> more) {
    record Dated(Instant time, String name, RaftBackup backup) {}
    List<RaftBackup> sorted =
        Stream.concat(all.stream(), more.stream())
            .map(it -> new Dated(timeOf(it), it.getMetadata().getName(), it))
            .sorted(Comparator.comparing(Dated::time).thenComparing(Dated::name).reversed())
            .map(Dated::backup)
            .toList();
    var whole = new BackupHistory(folder, own, sorted);
    Set<String> kept =
        Stream.of(
                sorted.stream(),
                whole.good().stream(),
                whole.good().reversed().stream(),
                whole.unfinished().filter(BackupPods::isScheduled),
                sorted.stream().filter(whole::isOurs).filter(BackupHistory::isVerified),
                sorted.reversed().stream().filter(BackupPods::isScheduled),
                sorted.reversed().stream().filter(BackupPods::isScheduled).filter(whole::isOurs))
            .flatMap(kind -> kind.limit(MOST_OF_A_KIND))
            .map(it -> it.getMetadata().getName())
            .collect(Collectors.toSet());
    return new BackupHistory(
        folder,
        own,
        sorted.stream().filter(it -> kept.contains(it.getMetadata().getName())).toList());
  }

  /** When the backup succeeded, or else when it began. */
  static Instant timeOf(RaftBackup backup) {
    RaftBackupStatus status = backup.progress();
    return Stream.of(status.completedAt(), status.startedAt())
        .flatMap(it -> time(it).stream())
        .findFirst()
        .orElseGet(() -> Instant.parse(backup.getMetadata().getCreationTimestamp()));
  }

  /** One backup with an edited status must not stop the cluster's others. */
  private static Optional<Instant> time(String text) {
    try {
      return Optional.of(text).filter(it -> !it.isEmpty()).map(Instant::parse);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Whether the backup has succeeded, and holds the data of this cluster ID. */
  boolean isOurs(RaftBackup backup) {
    return backup.progress().phase() == BackupPhase.SUCCEEDED
        && backup.progress().name().startsWith(folder);
  }

  boolean isElsewhere(RaftBackup backup) {
    DestinationSpec place = backup.progress().destination();
    return place.asked() && !place.isSamePlace(own);
  }

  /** The confirmed backups of this cluster ID in its own destination, newest first. */
  List<RaftBackup> good() {
    return in(own).filter(it -> !it.progress().unconfirmed()).toList();
  }

  Stream<RaftBackup> unfinished() {
    return all.stream().filter(it -> !it.progress().ended());
  }

  /** The name of the newest backup in this destination that has passed a drill. */
  Optional<String> newestVerified(DestinationSpec destination) {
    return in(destination)
        .filter(BackupHistory::isVerified)
        .map(it -> it.progress().name())
        .findFirst();
  }

  private static boolean isVerified(RaftBackup backup) {
    return BackupWrites.find(backup.progress().conditions(), RestoreDrills.VERIFIED)
        .filter(condition -> "True".equals(condition.getStatus()))
        .isPresent();
  }

  /** The names of the scheduled backups in this destination whose files are most likely gone. */
  List<String> oldestScheduled(DestinationSpec destination) {
    return in(destination).filter(BackupPods::isScheduled).toList().reversed().stream()
        .limit(MOST_CHECKED)
        .map(it -> it.progress().name())
        .toList();
  }

  private Stream<RaftBackup> in(DestinationSpec destination) {
    return all.stream()
        .filter(this::isOurs)
        .filter(it -> it.progress().destination().isSamePlace(destination));
  }
}
