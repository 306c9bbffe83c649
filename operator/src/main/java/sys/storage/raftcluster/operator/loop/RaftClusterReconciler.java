package sys.storage.raftcluster.operator.loop;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.deletion.ClusterFinalizer;
import sys.storage.raftcluster.operator.deletion.DeletionCause;
import sys.storage.raftcluster.operator.metrics.OperatorMetrics;
import sys.storage.raftcluster.operator.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.observe.OperatorCaches;
import sys.storage.raftcluster.operator.observe.RepairPause;
import sys.storage.raftcluster.operator.plan.Action;
import sys.storage.raftcluster.operator.plan.Outcome;
import sys.storage.raftcluster.operator.report.PassResult;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Connects the Java Operator SDK to {@link Reconciliation}. The resource owns all objects except
 * the claims. When the resource is deleted, a finalizer lets {@link ClusterFinalizer} decide what
 * happens to the claims.
 */
public final class RaftClusterReconciler implements Reconciler<RaftCluster>, Cleaner<RaftCluster> {

  /** The controller's name, also in the configuration of the SDK. */
  public static final String NAME = "raftcluster";

  /** Keeps a deleted RaftCluster until {@link ClusterFinalizer} has finished. */
  public static final String FINALIZER = "raftclusters.storage.sys/finalizer";

  private static final int CONFLICT = 409;
  private static final int NOT_FOUND = 404;
  private static final Duration AT_ONCE = Duration.ofMillis(20);
  private static final Duration SOON = Duration.ofSeconds(1);

  /** The time that Kubernetes controllers need to see a change. */
  private static final Duration CONTROLLERS = Duration.ofMillis(200);

  /**
   * For this many seconds of each minute, passes bypass the caches. An idle cluster has a pass
   * every two seconds, so one of its passes falls into this window.
   */
  private static final int FRESH_SECONDS = 3;

  private final Reconciliation reconciliation;
  private final ClusterFinalizer finalizer;
  private final OperatorCaches memory = new OperatorCaches();
  private final OperatorMetrics metrics;
  private final InstantSource clock;

  public RaftClusterReconciler(
      Reconciliation reconciliation,
      ClusterFinalizer finalizer,
      OperatorMetrics metrics,
      InstantSource clock) {
    this.reconciliation = reconciliation;
    this.finalizer = finalizer;
    this.metrics = metrics;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, RaftCluster>> prepareEventSources(
      EventSourceContext<RaftCluster> context) {
    return List.of(
        informer(StatefulSet.class, context),
        informer(Pod.class, context),
        informer(PersistentVolumeClaim.class, context),
        informer(Service.class, context),
        informer(PodDisruptionBudget.class, context));
  }

  private static <R extends HasMetadata> EventSource<R, RaftCluster> informer(
      Class<R> type, EventSourceContext<RaftCluster> context) {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(type, RaftCluster.class)
            .withLabelSelector(Labels.CLUSTER)
            .withSecondaryToPrimaryMapper(RaftClusterReconciler::cluster)
            .build(),
        context);
  }

  private static Set<ResourceID> cluster(HasMetadata object) {
    return Set.of(
        new ResourceID(
            object.getMetadata().getLabels().get(Labels.CLUSTER),
            object.getMetadata().getNamespace()));
  }

  /**
   * Runs one pass. An idle cluster is checked against the caches, except once a minute, because a
   * watch may have died unnoticed.
   *
   * <p>Every action and status update is based on fresh reads. A cache may lag behind the
   * operator's last status update. A cache may also still show a pod that the previous pass
   * deleted, and the operator would then restart a second pod at the same time.
   */
  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster cached, Context<RaftCluster> context)
      throws InterruptedException {
    long start = System.nanoTime();
    metrics.recordPlacement(cached);
    Optional<PassResult> rest =
        mustReadAfresh(cached)
            ? Optional.empty()
            : reconciliation.atRest(cached, objects(cached, context).cached());
    if (rest.isPresent()) {
      metrics.record(rest.get(), System.nanoTime() - start);
      return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(rest.get().comeBackAfter());
    }
    RaftCluster cluster = context.getClient().resource(cached).get();
    if (cluster == null || cluster.getMetadata().getDeletionTimestamp() != null) {
      return UpdateControl.noUpdate();
    }
    return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(pass(cluster, context));
  }

  /**
   * Whether this pass must bypass the caches. The time window depends on the cluster's UID, so that
   * the clusters do not all query the API server in the same second.
   */
  private boolean mustReadAfresh(RaftCluster cluster) {
    long second = clock.instant().getEpochSecond() + cluster.getMetadata().getUid().hashCode();
    return Math.floorMod(second, 60) < FRESH_SECONDS;
  }

  private Duration pass(RaftCluster cluster, Context<RaftCluster> context)
      throws InterruptedException {
    long start = System.nanoTime();
    try {
      KubernetesObjects objects = objects(cluster, context).fresh();
      metrics.recordVolumes(cluster, objects.claims().values(), objects.topology());
      PassResult passed = reconciliation.pass(cluster, objects);
      remember(cluster, objects, passed);
      metrics.record(passed, System.nanoTime() - start);
      return passed.comeBackAfter();
    } catch (KubernetesClientException e) {
      return switch (e.getCode()) {
        case CONFLICT -> AT_ONCE; // Changed since it was read: read again, decide again.
        case NOT_FOUND -> SOON; // Deleted since it was read, most likely.
        default -> {
          reconciliation.reportFailure(cluster, e);
          throw e;
        }
      };
    } catch (RuntimeException e) {
      reconciliation.reportFailure(cluster, e);
      throw e;
    }
  }

  private ClusterObjectReader objects(RaftCluster cluster, Context<RaftCluster> context) {
    return new ClusterObjectReader(cluster, context, memory, clock);
  }

  private void remember(RaftCluster cluster, KubernetesObjects objects, PassResult passed) {
    switch (passed.action()) {
      case Action.Apply(ManagedObject managedObject, int _, var _) ->
          remember(
              cluster,
              managedObject,
              objects.workload().wrong().get(managedObject),
              passed.outcome());
      case Action.KeepCertificates(TlsSecret secret, TlsStage _) ->
          remember(cluster, secret, objects.workload().tls().wrong().get(secret), passed.outcome());
      case Action.SetRootPassword _ -> rememberRootPassword(cluster, passed.outcome());
      case Action.StandbyCall call -> remember(cluster, call, passed.outcome());
      case Action _ -> {}
    }
  }

  private void rememberRootPassword(RaftCluster cluster, Outcome outcome) {
    String uid = cluster.getMetadata().getUid();
    switch (outcome) {
      case Outcome.Done _ -> memory.rootPasswords().succeeded(uid);
      case Outcome.TryAgain(String why) -> memory.rootPasswords().failed(uid, why, clock.instant());
      case Outcome.Failed(var _, String why) ->
          memory.rootPasswords().failed(uid, why, clock.instant());
      case Outcome.Pending _ -> {}
    }
  }

  private void remember(RaftCluster cluster, Action.StandbyCall call, Outcome outcome) {
    String uid = cluster.getMetadata().getUid();
    switch (outcome) {
      case Outcome.Done _ -> memory.primaries().succeeded(uid, call.key());
      case Outcome.TryAgain(String why) ->
          memory.primaries().failed(uid, call.key(), why, false, clock.instant());
      case Outcome.Failed(var _, String why) ->
          memory.primaries().failed(uid, call.key(), why, true, clock.instant());
      case Outcome.Pending _ -> {}
    }
  }

  /**
   * Records the outcome of an attempt to repair an object.
   *
   * @param difference the drift that was to be repaired; null when the object had none
   */
  private void remember(
      RaftCluster cluster, Enum<?> managedObject, @Nullable String difference, Outcome outcome) {
    Optional<RepairPause> result =
        switch (outcome) {
          case Outcome.Done _ ->
              Optional.ofNullable(difference).map(it -> new RepairPause(false, it));
          case Outcome.Failed(var _, String why) -> Optional.of(new RepairPause(true, why));
          case Outcome.Pending _, Outcome.TryAgain _ -> Optional.empty();
        };
    result.ifPresent(
        it ->
            memory
                .repairs()
                .tried(
                    cluster.getMetadata().getUid(),
                    cluster.getMetadata().getGeneration(),
                    managedObject,
                    it,
                    clock.instant()));
  }

  /**
   * Removes the finalizer once the claims have been deleted or kept, as the current spec requires.
   * This also happens if the cluster is paused.
   */
  @Override
  public DeleteControl cleanup(RaftCluster cached, Context<RaftCluster> context)
      throws InterruptedException {
    RaftCluster cluster = context.getClient().resource(cached).get();
    if (cluster == null || isOver(cluster, context)) {
      memory.forget(cached.getMetadata().getUid());
      return DeleteControl.defaultDelete();
    }
    return DeleteControl.noFinalizerRemoval().rescheduleAfter(CONTROLLERS.toMillis());
  }

  private boolean isOver(RaftCluster cluster, Context<RaftCluster> context)
      throws InterruptedException {
    try {
      ClusterObjectReader objects = objects(cluster, context);
      DeletionCause cause = DeletionCause.of(cluster, objects.carrying(), context.getClient());
      KubernetesObjects fresh = objects.fresh();
      boolean podsStay = cause != DeletionCause.USER;
      return (podsStay || reconciliation.undoBeforeDeletion().isOver(cluster, fresh))
          && finalizer.isOver(cluster, cause, fresh);
    } catch (KubernetesClientException e) {
      if (e.getCode() == CONFLICT || e.getCode() == NOT_FOUND) {
        return false; // Changed since it was read.
      }
      throw e;
    }
  }
}
