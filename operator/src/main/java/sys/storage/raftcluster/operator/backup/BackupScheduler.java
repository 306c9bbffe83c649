package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Creates a RaftBackup whenever one is due, and maintains the condition {@code BackedUp}. A
 * RaftBackup's name contains its due time, so each is created only once.
 */
record BackupScheduler(
    KubernetesClient client,
    BackupWrites writes,
    StartTimes starts,
    ClusterGauges figures,
    InstantSource clock) {

  /**
   * Annotation with the time up to which the schedule has been processed. Backups that are
   * scheduled after that time have not been created yet.
   */
  static final String SEEN_TO = "storage.sys/backups-seen-to";

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmm").withZone(ZoneOffset.UTC);
  private static final int CONFLICT = 409;

  /** Counted from the start of a backup, which has ten minutes to get its pod. */
  private static final Duration FIRST_RETRY = Duration.ofMinutes(15);

  /**
   * Creates the backup that is due, if any. Idempotent.
   *
   * @return when the next one is due
   */
  Optional<Instant> work(RaftCluster cluster, BackupHistory history) {
    BackupSpec wanted = cluster.getSpec().backup();
    if (!wanted.destination().asked()) {
      figures.remove(cluster, Figure.NEWEST_BACKUP);
      figures.remove(cluster, Figure.BACKUP_DUE);
      writes.withdraw(cluster, ClusterCondition.BACKED_UP);
      return Optional.empty();
    }
    Instant now = clock.instant();
    Optional<Instant> newest = history.good().stream().findFirst().map(BackupHistory::timeOf);
    figures.set(cluster, Figure.NEWEST_BACKUP, newest);
    Optional<Schedule> schedule;
    try {
      schedule = wanted.schedule().isEmpty() ? Optional.empty() : Optional.of(Schedule.of(wanted));
    } catch (IllegalArgumentException e) {
      writes.report(
          cluster,
          ClusterCondition.BACKED_UP,
          Finding.no(BackupReason.SCHEDULE_REFUSED, String.valueOf(e.getMessage())));
      return Optional.empty();
    }
    figures.set(
        cluster, Figure.BACKUP_DUE, schedule.flatMap(it -> due(cluster, it, newest, history, now)));
    Finding finding =
        (isFirstDue(cluster, history)
                ? create(cluster, now)
                : schedule.flatMap(it -> makeDue(cluster, it, history, now)))
            .orElseGet(() -> BackupEvidence.of(cluster, history, schedule, now));
    writes.report(cluster, ClusterCondition.BACKED_UP, finding);
    return starts.of(cluster).filter(now::isBefore).or(() -> schedule.flatMap(it -> it.next(now)));
  }

  /**
   * Returns when the first backup after the newest successful one is due. The result is never
   * earlier than the schedule's first time, so that a newly added schedule raises no alert.
   */
  private static Optional<Instant> due(
      RaftCluster cluster,
      Schedule schedule,
      Optional<Instant> newest,
      BackupHistory history,
      Instant now) {
    if (cluster.getSpec().replicas() == 0) {
      return schedule.next(now);
    }
    Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
    Optional<Instant> first =
        history.all().stream()
            .filter(BackupPods::isScheduled)
            .map(one -> Instant.parse(one.getMetadata().getCreationTimestamp()))
            .filter(time -> !time.isBefore(created))
            .min(Comparator.naturalOrder())
            .or(() -> schedule.next(seenTo(cluster).orElse(now)));
    return Stream.of(first, newest.flatMap(schedule::next))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder());
  }

  /**
   * Creates the latest backup that is due, and skips earlier ones that were missed. For a new
   * schedule, only times after the current time count as due.
   *
   * @return why the backup could not be created
   */
  private Optional<Finding> makeDue(
      RaftCluster cluster, Schedule schedule, BackupHistory history, Instant now) {
    Optional<Instant> seenTo = seenTo(cluster).filter(time -> !time.isAfter(now));
    if (seenTo.isEmpty()) {
      writes.annotate(cluster, SEEN_TO, now.truncatedTo(ChronoUnit.SECONDS).toString());
      return Optional.empty();
    }

    Optional<Instant> latest = schedule.latest(now);
    Optional<Instant> due =
        latest
            .filter(seenTo.get()::isBefore)
            .or(() -> latest.flatMap(it -> retry(it, history)).filter(seenTo.get()::isBefore))
            .filter(it -> !it.isAfter(now));
    // A backup that has to wait stays due, and is created when the wait is over.
    if (due.isEmpty() || !hasMembers(cluster) || isBusy(history)) {
      starts.release(cluster);
      return Optional.empty();
    }
    Duration period = Duration.between(latest.orElseThrow(), schedule.next(now).orElse(now));
    if (starts.reserve(cluster, period, now).isAfter(now)) {
      return Optional.empty();
    }
    Optional<Finding> obstacle = create(cluster, due.get());
    if (obstacle.isEmpty()) {
      writes.annotate(cluster, SEEN_TO, due.get().toString());
      starts.release(cluster);
    }
    return obstacle;
  }

  /**
   * Returns when to try again if the newest scheduled backup never got a running pod. The pauses
   * double, so that a lasting obstacle leaves few failed RaftBackups.
   *
   * @param scheduled the schedule's latest time
   */
  private static Optional<Instant> retry(Instant scheduled, BackupHistory history) {
    return history.all().stream()
        .filter(BackupPods::isScheduled)
        .findFirst()
        .filter(BackupScheduler::didNotStart)
        .map(BackupHistory::timeOf)
        .filter(begun -> !begun.isBefore(scheduled))
        .map(begun ->
            begun.plus(Collections.max(List.of(FIRST_RETRY, Duration.between(scheduled, begun)))))
        .map(time -> time.truncatedTo(ChronoUnit.MINUTES));
  }

  /**
   * Only a RaftBackup gets a drill, so a working archive gets one at once, also without a schedule.
   */
  private static boolean isFirstDue(RaftCluster cluster, BackupHistory history) {
    Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
    return ClusterCondition.ARCHIVED
            .in(cluster)
            .filter(it -> it.getStatus().equals("True"))
            .isPresent()
        && history.all().stream()
            .allMatch(it ->
                it.progress().ended()
                    && !history.isOurs(it)
                    && BackupHistory.timeOf(it).isBefore(created));
  }

  private static boolean didNotStart(RaftBackup backup) {
    return backup.progress().phase() == BackupPhase.FAILED
        && BackupWrites.find(backup.progress().conditions(), RaftBackupReconciler.COMPLETE)
            .filter(it -> String.valueOf(it.getMessage()).startsWith(PodLimits.NOT_STARTED))
            .isPresent();
  }

  private static boolean hasMembers(RaftCluster cluster) {
    return cluster.getSpec().replicas() > 0 && ScheduledBackups.isCreated(cluster);
  }

  private static boolean isBusy(BackupHistory history) {
    return history
        .unfinished()
        .filter(it -> !it.isMarkedForDeletion())
        .anyMatch(BackupPods::isScheduled);
  }

  /**
   * Reads the time up to which the schedule has been processed. That time is in the future if it
   * was written while a clock was ahead. The caller then ignores it, because otherwise no backup
   * would be due until that time.
   */
  private static Optional<Instant> seenTo(RaftCluster cluster) {
    try {
      return Optional.ofNullable(cluster.getMetadata().getAnnotations())
          .map(annotations -> annotations.get(SEEN_TO))
          .map(Instant::parse);
    } catch (DateTimeException e) {
      return Optional.empty(); // The value was edited and is invalid.
    }
  }

  private Optional<Finding> create(RaftCluster cluster, Instant due) {
    var backup = new RaftBackup();
    String name = cluster.getMetadata().getName();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withName(name + "-" + STAMP.format(due))
            .withNamespace(cluster.getMetadata().getNamespace())
            .withLabels(Map.of(BackupPods.SCHEDULED, "true"))
            .build());
    backup.setSpec(new RaftBackupSpec(name, DestinationSpec.NONE, false));
    try {
      client.resource(backup).create();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      ApiErrors.requireAnswer(e);
      String wanted = backup.getMetadata().getName();
      if (e.getCode() != CONFLICT) {
        return Optional.of(
            Finding.no(
                BackupReason.KUBERNETES_REFUSES,
                "RaftBackup %s cannot be created: %s".formatted(wanted, ApiErrors.quote(e))));
      }
      return Optional.ofNullable(client.resource(backup).get())
          .filter(found -> !found.getSpec().cluster().equals(name))
          .map(_ ->
              Finding.no(
                  BackupReason.NAME_TAKEN,
                  "RaftBackup %s already exists and is that of another cluster".formatted(wanted)));
    }
  }
}
