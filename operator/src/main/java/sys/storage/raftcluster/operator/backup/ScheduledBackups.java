package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.backup.BackupGauges.Figure;
import sys.storage.raftcluster.operator.observe.StatusReader;
import sys.storage.raftcluster.operator.report.ClusterEvent;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Creates a RaftBackup whenever one is due. The condition {@code BackedUp} reports the result of
 * the newest backup. A RaftBackup's name contains its due time, so each is created only once.
 */
public final class ScheduledBackups implements Reconciler<RaftCluster> {

  /** The controller's name. */
  public static final String NAME = "raftcluster-backups";

  /**
   * Annotation with the time up to which the schedule has been processed. Backups that are
   * scheduled after that time have not been created yet.
   */
  static final String SEEN_TO = "storage.sys/backups-seen-to";

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmm").withZone(ZoneOffset.UTC);
  private static final Duration LONGEST_REST = Duration.ofMinutes(10);
  private static final Duration RESTORING = Duration.ofSeconds(5);
  private static final Duration SOONEST = Duration.ofSeconds(1);
  private static final int CONFLICT = 409;

  private final KubernetesClient client;
  private final BackupPodClient pods;
  private final BackupWrites writes;
  private final RestoreDrills drills;
  private final LogArchivePodReconciler archive;
  private final BackupGauges figures;
  private final InstantSource clock;

  /**
   * Creates the controller.
   *
   * @param namespaces the namespaces that the operator manages; empty means all
   * @param events publishes Kubernetes events for users
   */
  public ScheduledBackups(
      KubernetesClient client,
      Set<String> namespaces,
      BiConsumer<RaftCluster, ClusterEvent> events,
      BackupGauges figures,
      InstantSource clock) {
    this.client = client;
    this.pods = new BackupPodClient(client);
    this.writes = new BackupWrites(client, clock);
    this.drills = new RestoreDrills(pods, writes, namespaces, events, figures, clock);
    this.archive = new LogArchivePodReconciler(pods, writes, clock);
    this.figures = figures;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, RaftCluster>> prepareEventSources(
      EventSourceContext<RaftCluster> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(RaftBackup.class, RaftCluster.class)
                .withSecondaryToPrimaryMapper(
                    backup ->
                        Set.of(
                            new ResourceID(
                                backup.getSpec().cluster(), backup.getMetadata().getNamespace())))
                .build(),
            context),
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(Pod.class, RaftCluster.class)
                .withLabelSelector(BackupPods.DRILL)
                .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(RaftCluster.class))
                .build(),
            context));
  }

  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster cached, Context<RaftCluster> context) {
    RaftCluster cluster = client.resource(cached).get();
    if (cluster == null || cluster.getMetadata().getDeletionTimestamp() != null) {
      return UpdateControl.noUpdate();
    }
    boolean restoring = isBeingRestored(cluster);
    Optional<Instant> archiveLook = archive.work(cluster);
    BackupSpec wanted = cluster.getSpec().backup();
    if (!wanted.destination().asked()) {
      report(cluster, Optional.empty());
      drills.end(cluster);
      return restoring
          ? UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(RESTORING)
          : UpdateControl.noUpdate();
    }
    List<RaftBackup> backups =
        context
            .getSecondaryResourcesAsStream(RaftBackup.class)
            .filter(one -> one.progress().ended())
            .sorted(Comparator.comparing((RaftBackup one) -> endOf(one)).reversed())
            .toList();
    Instant now = clock.instant();
    Optional<Schedule> schedule = Optional.empty();
    Optional<String> fault = Optional.empty();
    try {
      schedule = wanted.schedule().isEmpty() ? Optional.empty() : Optional.of(Schedule.of(wanted));
    } catch (IllegalArgumentException e) {
      fault = Optional.of(String.valueOf(e.getMessage()));
    }
    schedule.ifPresent(it -> makeDue(cluster, it, now));
    List<RaftBackup> good =
        backups.stream().filter(one -> one.progress().phase() == BackupPhase.SUCCEEDED).toList();
    Optional<Instant> newest = good.stream().findFirst().map(ScheduledBackups::completed);
    newest.ifPresent(it -> figures.set(cluster, Figure.NEWEST_BACKUP, it));
    schedule
        .flatMap(it -> due(it, newest, backups, now))
        .ifPresent(it -> figures.set(cluster, Figure.BACKUP_DUE, it));
    report(cluster, Optional.of(condition(fault, backups)));
    Instant drill = drills.work(cluster, good);
    Instant next =
        Stream.of(Optional.of(drill), schedule.flatMap(it -> it.next(now)), archiveLook)
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder())
            .orElseThrow();
    return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(until(next, now));
  }

  private static Instant completed(RaftBackup good) {
    return Instant.parse(good.progress().completedAt());
  }

  /**
   * Returns when the first backup after the newest successful one is due. The result is never
   * earlier than the first scheduled RaftBackup, so that a newly added schedule does not appear
   * overdue.
   */
  private static Optional<Instant> due(
      Schedule schedule, Optional<Instant> newest, List<RaftBackup> backups, Instant now) {
    Optional<Instant> first =
        backups.stream()
            .filter(one -> one.getMetadata().getLabels() != null)
            .filter(one -> one.getMetadata().getLabels().containsKey(BackupPods.SCHEDULED))
            .map(one -> Instant.parse(one.getMetadata().getCreationTimestamp()))
            .min(Comparator.naturalOrder());
    if (first.isEmpty()) {
      return schedule.next(now);
    }
    return newest.isEmpty()
        ? first
        : schedule.next(newest.get()).map(it -> it.isBefore(first.get()) ? first.get() : it);
  }

  private static Duration until(Instant next, Instant now) {
    Duration left = Duration.between(now, next).plus(SOONEST);
    return left.compareTo(LONGEST_REST) < 0 ? left : LONGEST_REST;
  }

  private void report(RaftCluster cluster, Optional<Condition> condition) {
    writes.condition(
        cluster, BackupWrites.conditions(cluster), RaftClusterStatus.BACKED_UP, condition, NAME);
  }

  /**
   * Whether the cluster is still being restored. Deletes the restore pod once the cluster exists.
   */
  private boolean isBeingRestored(RaftCluster cluster) {
    if (!cluster.getSpec().restoreFrom().asked()) {
      return false;
    }
    if (cluster.getStatus() == null || !StatusReader.of(cluster.getStatus()).born()) {
      return true;
    }
    pods.find(cluster.getMetadata().getNamespace(), BackupPods.nameFor(cluster))
        .ifPresent(pods::delete);
    return false;
  }

  private static String endOf(RaftBackup backup) {
    String completed = backup.progress().completedAt();
    return completed.isEmpty() ? backup.getMetadata().getCreationTimestamp() : completed;
  }

  /**
   * Creates the latest backup that is due, and skips earlier ones that were missed. For a new
   * schedule, only times after the current time count as due.
   */
  private void makeDue(RaftCluster cluster, Schedule schedule, Instant now) {
    Optional<Instant> seenTo = seenTo(cluster).filter(time -> !time.isAfter(now));
    Optional<Instant> due =
        schedule.latest(now).filter(time -> seenTo.filter(time::isAfter).isPresent());
    due.ifPresent(time -> create(cluster, time));
    if (seenTo.isEmpty() || due.isPresent()) {
      writes.annotate(cluster, SEEN_TO, due.orElse(now).truncatedTo(ChronoUnit.SECONDS).toString());
    }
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

  private void create(RaftCluster cluster, Instant due) {
    var backup = new RaftBackup();
    String name = cluster.getMetadata().getName();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withName(name + "-" + STAMP.format(due))
            .withNamespace(cluster.getMetadata().getNamespace())
            .withLabels(Map.of(BackupPods.SCHEDULED, "true"))
            .build());
    backup.setSpec(new RaftBackupSpec(name, DestinationSpec.NONE));
    try {
      client.resource(backup).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != CONFLICT) {
        throw e;
      }
    }
  }

  private static Condition condition(Optional<String> fault, List<RaftBackup> newestFirst) {
    if (fault.isPresent()) {
      return condition("False", "ScheduleRefused", fault.get());
    }
    if (newestFirst.isEmpty()) {
      return condition("False", "NoBackup", "there is no backup yet");
    }
    RaftBackup newest = newestFirst.getFirst();
    return newest.progress().phase() == BackupPhase.SUCCEEDED
        ? condition(
            "True",
            "BackedUp",
            "%s has revision %d and completed at %s"
                .formatted(
                    newest.getMetadata().getName(),
                    newest.progress().revision(),
                    newest.progress().completedAt()))
        : condition(
            "False",
            "BackupFailed",
            "%s: %s"
                .formatted(
                    newest.getMetadata().getName(),
                    newest.progress().conditions().stream()
                        .map(Condition::getMessage)
                        .findFirst()
                        .orElse("")));
  }

  private static Condition condition(String status, String reason, String text) {
    return new ConditionBuilder()
        .withType(RaftClusterStatus.BACKED_UP)
        .withStatus(status)
        .withReason(reason)
        .withMessage(text)
        .build();
  }
}
