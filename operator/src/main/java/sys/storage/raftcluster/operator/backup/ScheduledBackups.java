package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;
import sys.storage.raftcluster.operator.process.turns.Lane;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.workload.BackupOwner;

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

  private final Caches caches;
  private final Turns turns;
  private final SimpleInboundEventSource<RaftCluster> wakes =
      new SimpleInboundEventSource<>("backups");

  /** The UIDs of the clusters whose cached copy may lack what this controller has written. */
  private final Set<String> written = ConcurrentHashMap.newKeySet();

  /** The UIDs of the clusters whose claims name no other {@link BackupOwner}. */
  private final Set<String> ownerChecked = ConcurrentHashMap.newKeySet();

  /**
   * What the other controllers watch.
   *
   * @param pods the backup, drill, archive and restore pods
   */
  public record Caches(
      Cached<RaftCluster> clusters, Cached<RaftBackup> backups, Cached<Pod> pods) {}

  /**
   * Creates the controller.
   *
   * @param events publishes Kubernetes events for users
   */
  public ScheduledBackups(
      KubernetesClient client,
      Caches caches,
      Turns turns,
      BiConsumer<HasMetadata, ClusterEvent> events,
      MemberReports members,
      ClusterGauges figures,
      InstantSource clock) {
    var pods = new PodLifecycle(client, Optional.of(caches.pods), clock);
    this.client = client;
    this.caches = caches;
    this.turns = turns;
    this.writes = new BackupWrites(client, this::beforeWrite, clock);
    this.scheduler =
        new BackupScheduler(client, writes, new StartTimes(caches.clusters), figures, clock);
    this.drills =
        new RestoreDrills(pods, writes, new DrillSlots(caches.pods), events, figures, clock);
    this.archive = new LogArchivePodReconciler(pods, writes, members, figures, clock);
    this.restore = new RestoreReport(pods, writes, events, clock);
    this.figures = figures;
    this.clock = clock;
  }

  private void beforeWrite(HasMetadata resource) {
    if (resource instanceof RaftCluster) {
      written.add(resource.getMetadata().getUid());
    }
  }

  /** Returns the name of the RaftCluster that owns a pod, or the empty string. */
  public static String clusterOf(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .filter(owner -> owner.getKind().equals(HasMetadata.getKind(RaftCluster.class)))
        .map(OwnerReference::getName)
        .findFirst()
        .orElse("");
  }

  /** Brings the pass of the backup's cluster forward. */
  public void changed(RaftBackup backup) {
    wake(backup, WatchedBackups.clusterOf(backup));
  }

  /** Brings the pass of the pod's cluster forward. */
  public void changed(Pod pod) {
    wake(pod, clusterOf(pod));
  }

  private void wake(HasMetadata object, String cluster) {
    wakes.propagateEvent(new ResourceID(cluster, object.getMetadata().getNamespace()));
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
    return List.of(wakes);
  }

  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster queued, Context<RaftCluster> context)
      throws InterruptedException {
    ObjectMeta metadata = queued.getMetadata();
    UpdateControl<RaftCluster> control = UpdateControl.noUpdate();
    // Unlike the name, the UID has a queue of its own, which no flood of RaftBackups fills.
    return turns
        .take(Lane.BACKUPS, metadata.getNamespace(), metadata.getUid(), () -> reconcile(queued))
        .flatMap(delay -> delay)
        .map(control::rescheduleAfter)
        .orElse(control);
  }

  /** Runs one pass, and returns the time until the next, or empty if only an event brings one. */
  public Optional<Duration> reconcile(RaftCluster queued) {
    return current(queued).flatMap(this::pass);
  }

  private Optional<RaftCluster> current(RaftCluster queued) {
    ObjectMeta metadata = queued.getMetadata();
    Optional<RaftCluster> cluster =
        caches.clusters.get(metadata.getNamespace(), metadata.getName());
    // This controller's own informer may be ahead of the cache, and the cache wakes no pass here.
    if (written.contains(metadata.getUid())
        || !version(cluster).equals(version(Optional.of(queued)))) {
      Optional<RaftCluster> fresh = Optional.ofNullable(client.resource(queued).get());
      if (version(fresh).equals(version(cluster))) {
        written.remove(metadata.getUid());
      }
      cluster = fresh;
    }
    return cluster.filter(it -> !it.isMarkedForDeletion());
  }

  private static Optional<String> version(Optional<RaftCluster> cluster) {
    return cluster.map(it -> it.getMetadata().getResourceVersion());
  }

  /** Frees the memory of a cluster that is gone. */
  public void forget(RaftCluster cluster) {
    written.remove(cluster.getMetadata().getUid());
    ownerChecked.remove(cluster.getMetadata().getUid());
  }

  /** Records a predecessor's ID, because the claims that name it may all be replaced one day. */
  private RaftCluster withOwner(RaftCluster cluster) {
    if (ownerChecked.contains(cluster.getMetadata().getUid())
        || !cluster.getSpec().backup().destination().asked()) {
      return cluster;
    }
    Optional<String> missing = BackupOwner.missing(client, cluster);
    if (missing.isEmpty()) {
      ownerChecked.add(cluster.getMetadata().getUid());
      return cluster;
    }
    writes.annotate(cluster, BackupOwner.ANNOTATION, missing.get());
    return BackupOwner.inherit(client, cluster);
  }

  private Optional<Duration> pass(RaftCluster cluster) {
    var read = new ArrayList<BackupHistory>();
    Supplier<BackupHistory> history =
        () -> {
          if (read.isEmpty()) {
            read.add(history(cluster));
          }
          return read.getFirst();
        };
    var failures = new ArrayList<RuntimeException>();
    var times = new ArrayList<Instant>();
    for (ClusterCondition part : ClusterCondition.values()) {
      try {
        work(Unreadable.refuse(cluster), part, history).ifPresent(times::add);
      } catch (Unreadable e) {
        reportFailure(cluster, part, e); // Only a new spec can help, and that brings a pass.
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
    return times.stream()
        .min(Comparator.naturalOrder())
        .map(next -> Duration.between(clock.instant(), next))
        .map(left -> left.isNegative() ? SOONEST : left.plus(SOONEST));
  }

  private BackupHistory history(RaftCluster cluster) {
    return BackupHistory.of(
        cluster,
        cluster.getSpec().backup().destination().asked()
            ? WatchedBackups.of(cluster, cluster.getMetadata().getName(), caches.backups, client)
            : Stream.empty());
  }

  private Optional<Instant> work(
      RaftCluster cluster, ClusterCondition part, Supplier<BackupHistory> history) {
    return switch (part) {
      case BACKED_UP -> scheduler.work(cluster, history.get());
      case VERIFIED -> drills.work(cluster, history.get());
      case ARCHIVED -> archive.work(withOwner(cluster));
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
          .ifPresent(it ->
              writes.report(
                  it, part, Finding.no(BackupReason.OPERATOR_FAILS, ApiErrors.quote(failure))));
    } catch (KubernetesClientException e) {
      failure.addSuppressed(e);
    }
  }
}
