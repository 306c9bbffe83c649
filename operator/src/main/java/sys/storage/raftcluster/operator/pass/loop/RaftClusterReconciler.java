package sys.storage.raftcluster.operator.pass.loop;

import io.fabric8.kubernetes.api.model.HasMetadata;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.deletion.ClusterFinalizer;
import sys.storage.raftcluster.operator.deletion.DeletionCause;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.OperatorCaches;
import sys.storage.raftcluster.operator.pass.observe.RepairPause;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.report.PassResult;
import sys.storage.raftcluster.operator.process.metrics.OperatorMetrics;
import sys.storage.raftcluster.operator.process.turns.Lane;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.Informers;
import sys.storage.raftcluster.operator.process.watch.Trimming;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Connects the Java Operator SDK to {@link Reconciliation}. The resource owns all objects except
 * the claims and the Secrets that belong to their data. When the resource is deleted, {@link
 * ClusterFinalizer} keeps the claims, and stops the members before the archive.
 */
public final class RaftClusterReconciler implements Reconciler<RaftCluster>, Cleaner<RaftCluster> {

  /** The controller's name, also in the configuration of the SDK. */
  public static final String NAME = "raftcluster";

  /** Keeps a deleted RaftCluster until {@link ClusterFinalizer} has finished. */
  public static final String FINALIZER = "raftclusters.storage.sys/finalizer";

  private static final Logger LOG = LoggerFactory.getLogger(RaftClusterReconciler.class);
  private static final int CONFLICT = 409;
  private static final int NOT_FOUND = 404;
  private static final Duration AT_ONCE = Duration.ofMillis(20);
  private static final Duration SOON = Duration.ofSeconds(1);

  /** The time that Kubernetes controllers need to see a change. */
  private static final Duration CONTROLLERS = Duration.ofMillis(200);

  /** The next look at an unreadable object, unless a watch shows its correction earlier. */
  private static final Duration WHILE_UNREADABLE = Duration.ofMinutes(1);

  private final Reconciliation reconciliation;
  private final ClusterFinalizer finalizer;
  private final OperatorCaches memory;
  private final Turns turns;
  private final Pace pace = new Pace();
  private final OperatorMetrics metrics;
  private final InstantSource clock;

  public RaftClusterReconciler(
      Reconciliation reconciliation,
      ClusterFinalizer finalizer,
      OperatorCaches memory,
      Turns turns,
      OperatorMetrics metrics,
      InstantSource clock) {
    this.reconciliation = reconciliation;
    this.finalizer = finalizer;
    this.memory = memory;
    this.turns = turns;
    this.metrics = metrics;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, RaftCluster>> prepareEventSources(
      EventSourceContext<RaftCluster> context) {
    return ClusterObjectReader.WATCHED.stream()
        .<EventSource<?, RaftCluster>>map(type -> informer(type, context))
        .toList();
  }

  private static <R extends HasMetadata> EventSource<R, RaftCluster> informer(
      Class<R> type, EventSourceContext<RaftCluster> context) {
    return new InformerEventSource<>(
        Informers.storing(
            InformerEventSourceConfiguration.from(type, RaftCluster.class)
                .withLabelSelector(Labels.CLUSTER)
                .withSecondaryToPrimaryMapper(RaftClusterReconciler::cluster)
                .build(),
            Trimming::newStore),
        context);
  }

  private static Set<ResourceID> cluster(HasMetadata object) {
    return Set.of(
        new ResourceID(
            object.getMetadata().getLabels().get(Labels.CLUSTER),
            object.getMetadata().getNamespace()));
  }

  /**
   * Runs one pass. An idle cluster is checked with as few reads as {@link Pace} allows.
   *
   * <p>Every action and status update is based on fresh reads. A cache may lag behind the
   * operator's last status update. A cache may also still show a pod that the previous pass
   * deleted, and the operator would then restart a second pod at the same time.
   */
  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster cached, Context<RaftCluster> context)
      throws InterruptedException {
    Duration delay =
        turns
            .take(
                pace.lane(cached, clock.instant()),
                cached.getMetadata().getNamespace(),
                cached.getMetadata().getName(),
                () -> look(cached, context))
            .orElse(SOON);
    return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(delay);
  }

  private Duration look(RaftCluster cached, Context<RaftCluster> context)
      throws InterruptedException {
    long start = System.nanoTime();
    metrics.recordPlacement(cached);
    ClusterObjectReader reader = objects(cached, context);
    List<String> versions = reader.versions();
    Optional<Duration> rest = atRest(reader, versions);
    if (rest.isPresent()) {
      metrics.recordPass(System.nanoTime() - start);
      return rest.get();
    }
    RaftCluster cluster = context.getClient().resource(cached).get();
    if (cluster == null || cluster.getMetadata().getDeletionTimestamp() != null) {
      return SOON;
    }
    pace.compare(cached, cluster);
    return pass(cluster, context, versions);
  }

  /** Returns the delay until the next pass, or empty if this one must read everything afresh. */
  private Optional<Duration> atRest(ClusterObjectReader reader, List<String> versions)
      throws InterruptedException {
    RaftCluster cached = reader.cluster();
    if (Unreadable.why(cached).isPresent() || !Reconciliation.mayRest(cached)) {
      return Optional.empty();
    }
    try {
      List<String> surroundings = reader.versionsWithSurroundings(versions);
      Pace.Depth depth = pace.depth(cached, surroundings, clock.instant());
      if (depth == Pace.Depth.EVERYTHING) {
        return Optional.empty();
      }
      if (depth == Pace.Depth.LEADER) {
        return Optional.of(RequeueDelay.AT_REST).filter(_ -> reconciliation.isUnchanged(cached));
      }
      pace.reads(cached, depth, clock.instant());
      if (depth == Pace.Depth.SECRETS) {
        reader.readSecrets();
      }
      KubernetesObjects objects = reader.cached();
      Optional<PassResult> result = reconciliation.atRest(cached, objects);
      if (result.isPresent()
          && seen(cached)
              .filter(it -> Rest.leaderSuffices(cached, objects.topology(), it))
              .isPresent()) {
        pace.rests(cached, surroundings);
      }
      result.ifPresent(metrics::recordAction);
      return result.map(it -> delayAfter(cached, versions, it));
    } catch (RuntimeException e) {
      LOG.debug("the full pass follows, and reports this error if it meets it too", e);
      return Optional.empty();
    }
  }

  private Optional<Observation> seen(RaftCluster cluster) {
    return reconciliation.reports().latest(cluster).flatMap(MemberReports.Answers::seen);
  }

  private Duration delayAfter(RaftCluster cluster, List<String> versions, PassResult passed) {
    boolean silence =
        seen(cluster).filter(it -> it.answering().count() < it.pods().size()).isPresent();
    boolean stuck =
        switch (passed.action()) {
          case Action.Hold hold -> silence || hold.reason().needsPerson();
          case Action.Settled _ -> silence;
          case Action _ -> silence && passed.outcome() instanceof Outcome.TryAgain;
        };
    return pace.delay(cluster, versions, stuck, passed.comeBackAfter(), clock.instant());
  }

  private Duration pass(RaftCluster cluster, Context<RaftCluster> context, List<String> versions)
      throws InterruptedException {
    long start = System.nanoTime();
    pace.reads(cluster, Pace.Depth.EVERYTHING, clock.instant());
    try {
      KubernetesObjects objects = objects(Unreadable.refuse(cluster), context).fresh();
      metrics.recordVolumes(cluster, objects.claims().values(), objects.topology());
      PassResult passed = reconciliation.pass(cluster, objects);
      remember(cluster, objects, passed);
      metrics.recordPass(System.nanoTime() - start);
      metrics.recordAction(passed);
      return delayAfter(cluster, versions, passed);
    } catch (Unreadable e) {
      reconciliation.reportFailure(cluster, e);
      return WHILE_UNREADABLE;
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
    return new ClusterObjectReader(
        cluster, context, memory, clock, pace.patienceWithNodes(cluster));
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
    result.ifPresent(it ->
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
   * Removes the finalizer once nothing can take the claims with it. This also happens if the
   * cluster is paused.
   */
  @Override
  public DeleteControl cleanup(RaftCluster cached, Context<RaftCluster> context)
      throws InterruptedException {
    boolean over =
        turns
            .take(
                Lane.LIFECYCLE,
                cached.getMetadata().getNamespace(),
                cached.getMetadata().getName(),
                () -> {
                  RaftCluster cluster = context.getClient().resource(cached).get();
                  return cluster == null || isOver(cluster, context);
                })
            .orElse(false);
    return over
        ? DeleteControl.defaultDelete()
        : DeleteControl.noFinalizerRemoval().rescheduleAfter(CONTROLLERS.toMillis());
  }

  /** Frees the memory of a cluster that is gone, whoever has removed its finalizer. */
  public void forget(RaftCluster cluster) {
    String uid = cluster.getMetadata().getUid();
    memory.forget(uid);
    pace.forget(uid);
    reconciliation.reports().forget(uid);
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
