package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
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
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.observe.MemberReports;
import sys.storage.raftcluster.operator.observe.StatusReader;
import sys.storage.raftcluster.operator.reason.BackupReason;
import sys.storage.raftcluster.operator.report.ClusterEvent;
import sys.storage.raftcluster.operator.report.ClusterGauges;
import sys.storage.raftcluster.operator.report.ClusterGauges.Figure;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * The controller for everything about backups that belongs to a RaftCluster: the schedule, the
 * drills, the archive and the result of a restore. A part that fails stops no other part.
 */
public final class ScheduledBackups implements Reconciler<RaftCluster> {

  /** The controller's name. */
  public static final String NAME = "raftcluster-backups";

  /** Evidence ages without any event, so each condition is derived at least this often. */
  private static final Duration LONGEST_REST = Duration.ofMinutes(1);

  private static final Duration SOONEST = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final BackupWrites writes;
  private final BackupScheduler scheduler;
  private final RestoreDrills drills;
  private final LogArchivePodReconciler archive;
  private final RestoreReport restore;
  private final ClusterGauges figures;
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
      BiConsumer<HasMetadata, ClusterEvent> events,
      MemberReports members,
      ClusterGauges figures,
      InstantSource clock) {
    var pods = new PodLifecycle(client, clock);
    this.client = client;
    this.writes = new BackupWrites(client, clock);
    this.scheduler = new BackupScheduler(client, writes, figures, clock);
    this.drills = new RestoreDrills(pods, writes, namespaces, events, figures, clock);
    this.archive = new LogArchivePodReconciler(pods, writes, members, figures, clock);
    this.restore = new RestoreReport(pods, writes, events, clock);
    this.figures = figures;
    this.clock = clock;
  }

  /** Whether an update needs a pass. Of the status, only the cluster's identity does. */
  public static boolean isConcerned(RaftCluster now, RaftCluster before) {
    return !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
        || !clusterId(now).equals(clusterId(before))
        || isCreated(now) != isCreated(before);
  }

  static String clusterId(RaftCluster cluster) {
    return cluster.getStatus() == null ? "" : cluster.getStatus().clusterId();
  }

  static boolean isCreated(RaftCluster cluster) {
    return cluster.getStatus() != null && StatusReader.of(cluster.getStatus()).bootstrapped();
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
    Supplier<BackupHistory> history =
        () -> BackupHistory.of(cluster, context.getSecondaryResourcesAsStream(RaftBackup.class));
    var failures = new ArrayList<RuntimeException>();
    var times = new ArrayList<Instant>();
    for (ClusterCondition part : ClusterCondition.values()) {
      try {
        work(cluster, part, history).ifPresent(times::add);
      } catch (RuntimeException e) {
        failures.add(e);
        reportFailure(cluster, part, e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst(); // The SDK logs it, and repeats the pass.
    }
    if (cluster.getSpec().backup().destination().asked()) {
      times.add(clock.instant().plus(LONGEST_REST));
    }
    UpdateControl<RaftCluster> control = UpdateControl.noUpdate();
    return times.stream()
        .min(Comparator.naturalOrder())
        .map(next -> Duration.between(clock.instant(), next))
        .map(left -> control.rescheduleAfter(left.isNegative() ? SOONEST : left.plus(SOONEST)))
        .orElse(control);
  }

  private Optional<Instant> work(
      RaftCluster cluster, ClusterCondition part, Supplier<BackupHistory> history) {
    return switch (part) {
      case BACKED_UP -> scheduler.work(cluster, history.get());
      case VERIFIED -> drills.work(cluster, history.get());
      case ARCHIVED -> archive.work(cluster);
      case RESTORED -> restore.work(cluster);
    };
  }

  /** A condition that could not be derived must not stay true. */
  private void reportFailure(RaftCluster cluster, ClusterCondition part, RuntimeException failure) {
    boolean wanted =
        switch (part) {
          case BACKED_UP -> cluster.getSpec().backup().destination().asked();
          case VERIFIED -> RestoreDrills.areWanted(cluster);
          case ARCHIVED -> LogArchivePodReconciler.isWanted(cluster);
          case RESTORED -> false; // It describes the past, and needs no fresh evidence.
        };
    if (!wanted) {
      return;
    }
    if (part == ClusterCondition.ARCHIVED) {
      figures.set(cluster, Figure.LOG_ARCHIVED, false);
    }
    try {
      // Read again, because the part may have written its condition before it failed.
      Optional.ofNullable(client.resource(cluster).get())
          .ifPresent(
              it ->
                  writes.report(
                      it, part, Finding.no(BackupReason.OPERATOR_FAILS, ApiErrors.quote(failure))));
    } catch (KubernetesClientException e) {
      failure.addSuppressed(e);
    }
  }
}
