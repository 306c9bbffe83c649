package sys.storage.raftcluster.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.backup.RaftBackupReconciler;
import sys.storage.raftcluster.operator.backup.ScheduledBackups;
import sys.storage.raftcluster.operator.backup.WatchedBackups;
import sys.storage.raftcluster.operator.deletion.ClusterFinalizer;
import sys.storage.raftcluster.operator.deletion.TerminatingNamespaceCleanup;
import sys.storage.raftcluster.operator.pass.act.ActionExecutor;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.pass.act.OperatorEpoch;
import sys.storage.raftcluster.operator.pass.loop.RaftClusterReconciler;
import sys.storage.raftcluster.operator.pass.loop.Reconciliation;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.observe.NodeObserver;
import sys.storage.raftcluster.operator.pass.observe.OperatorCaches;
import sys.storage.raftcluster.operator.process.election.LeaseOperatorEpoch;
import sys.storage.raftcluster.operator.process.election.LeaseReleaser;
import sys.storage.raftcluster.operator.process.election.Watchdog;
import sys.storage.raftcluster.operator.process.metrics.Heap;
import sys.storage.raftcluster.operator.process.metrics.OperatorMetrics;
import sys.storage.raftcluster.operator.process.turns.FinalizerTurns;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.Informers;
import sys.storage.raftcluster.operator.process.watch.Watched;
import sys.storage.raftcluster.operator.users.ClusterAccessReconciler;
import sys.storage.raftcluster.operator.users.GrantWarnings;
import sys.storage.raftcluster.operator.users.RaftUserReconciler;
import sys.storage.raftcluster.operator.users.UserStores;

/** The running operator. */
public final class RaftOperator implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftOperator.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);
  private static final long FIRST_RETRY_MILLIS = 200;
  private static final long LONGEST_RETRY_MILLIS = 5_000;
  private static final double RETRY_FACTOR = 2;
  private static final long LEASE_LOOK_SECONDS = 2;
  private static final long WATCHDOG_SECONDS = 5;

  /** As long as the startup probe in the manifests allows. */
  private static final Duration FIRST_LISTS = Duration.ofMinutes(10);

  /**
   * The time limit for removing finalizers and giving up the Lease at shutdown. Together with
   * {@link #STOP_TIMEOUT}, it must be shorter than the pod's termination grace period in the
   * manifests.
   */
  private static final long LAST_DEED_SECONDS = 3;

  /** The identity by which this process holds the Lease. */
  private final String identity =
      Objects.requireNonNullElse(System.getenv("HOSTNAME"), "operator") + "_" + UUID.randomUUID();

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final ExecutorService questions = Executors.newVirtualThreadPerTaskExecutor();
  private final Turns turns = new Turns(System::nanoTime);
  private final Watched<RaftCluster> clusters = new Watched<>(it -> it.getMetadata().getName());
  private final OperatorMetrics metrics =
      new OperatorMetrics(turns, (namespace, name) -> clusters.get(namespace, name).isPresent());
  private final Watchdog watchdog = new Watchdog();
  private final Optional<LeaseReleaser> lease;
  private final AtomicBoolean leads = new AtomicBoolean();
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean closing = new AtomicBoolean();
  private final Operator operator;
  private final MemberReports members;
  private final UserStores userStores;
  private final TerminatingNamespaceCleanup dying;
  private final KubernetesClient client;
  private final OperatorOptions options;

  /**
   * Creates the operator without starting it.
   *
   * @param client remains owned by the caller, which must close it after the operator
   */
  public RaftOperator(KubernetesClient client, AdminClients nodes, OperatorOptions options) {
    this.client = client;
    this.options = options;
    OperatorEpoch epoch =
        options.elects()
            ? new LeaseOperatorEpoch(
                client, options.leaseNamespace(), options.leaseName(), identity)
            : options::epoch;
    var writes = new ApiServerWrites(client, Clock.systemUTC());
    var reconciliation =
        new Reconciliation(
            new NodeObserver(nodes, questions),
            new ActionExecutor(writes, nodes, epoch),
            writes,
            Clock.systemUTC(),
            UUID::randomUUID);
    members = reconciliation.reports();
    var memory = new OperatorCaches();
    userStores = new UserStores(members, memory.certificates(), nodes, epoch, Clock.systemUTC());
    operator = new Operator(overrider -> configure(overrider, client, options));
    var reconciler =
        new RaftClusterReconciler(
            reconciliation,
            new ClusterFinalizer(writes, Clock.systemUTC()),
            memory,
            turns,
            metrics,
            Clock.systemUTC());
    register(
        reconciler,
        RaftClusterReconciler.NAME,
        clusters::newStore,
        overrider ->
            overrider
                .withFinalizer(RaftClusterReconciler.FINALIZER)
                // By default only a new generation triggers a pass, so annotations would be seen
                // late.
                .withGenerationAware(false)
                .withOnUpdateFilter(RaftOperator::concernsUs)
                .withReconciliationMaxInterval(LONGEST_SILENCE));
    whenGone(reconciler::forget);
    whenGone(userStores::forget);
    dying =
        new TerminatingNamespaceCleanup(
            client, options.namespaces(), RaftClusterReconciler.FINALIZER);
    lease =
        options.elects()
            ? Optional.of(
                new LeaseReleaser(
                    client,
                    options.leaseNamespace(),
                    options.leaseName(),
                    identity,
                    Clock.systemUTC()))
            : Optional.empty();
    lease.ifPresent(this::standBy);
  }

  private void whenGone(Consumer<RaftCluster> forget) {
    clusters.onChange(cluster -> {
      ObjectMeta metadata = cluster.getMetadata();
      if (clusters
          .get(metadata.getNamespace(), metadata.getName())
          .filter(it -> it.getMetadata().getUid().equals(metadata.getUid()))
          .isEmpty()) {
        forget.accept(cluster);
      }
    });
  }

  private void standBy(LeaseReleaser releaser) {
    if (!leads.get()) {
      var _ =
          timer.schedule(
              () -> {
                if (releaser.isWaitedFor(System.nanoTime())) {
                  standBy(releaser);
                }
              },
              LEASE_LOOK_SECONDS,
              TimeUnit.SECONDS);
    }
  }

  /**
   * Returns once the operator is watching, or is standing by for the Lease.
   *
   * @throws io.javaoperatorsdk.operator.OperatorException when the API cannot be watched
   */
  public void start() {
    String namespace = options.namespaces().stream().findFirst().orElse("");
    if (InstalledResources.canList(client, RaftBackup.class, namespace)) {
      makeBackups();
    }
    if (InstalledResources.canList(client, RaftUser.class, namespace)) {
      manageUsers();
    }
    operator.start();
    started.set(true);
    turns.open();
    var _ =
        timer.scheduleWithFixedDelay(
            this::checkItself, WATCHDOG_SECONDS, WATCHDOG_SECONDS, TimeUnit.SECONDS);
  }

  private void makeBackups() {
    var writes = new ApiServerWrites(client, Clock.systemUTC());
    Watched<RaftBackup> backups = WatchedBackups.create();
    var pods = new Watched<>(ScheduledBackups::clusterOf);
    register(
        new RaftBackupReconciler(
            client, backups, pods, turns, writes::publishAbout, Clock.systemUTC()),
        RaftBackupReconciler.NAME,
        backups::newStore,
        overrider ->
            overrider
                // A drill changes the status, and the record in the annotation must follow.
                .withGenerationAware(false)
                .withOnAddFilter(it -> !WatchedBackups.isFinished(it))
                .withOnUpdateFilter((now, _) -> !WatchedBackups.isFinished(now)));
    var scheduled =
        new ScheduledBackups(
            client,
            new ScheduledBackups.Caches(clusters, backups, pods),
            turns,
            writes::publishAbout,
            members,
            metrics.clusters(),
            Clock.systemUTC());
    backups.onChange(scheduled::changed);
    pods.onChange(scheduled::changed);
    whenGone(scheduled::forget);
    register(
        scheduled,
        ScheduledBackups.NAME,
        clusters::newMirror,
        it -> it.withGenerationAware(false).withOnUpdateFilter(ScheduledBackups::isConcerned));
  }

  private void manageUsers() {
    var users = new Watched<>(RaftUserReconciler::clusterOf);
    var warnings =
        new GrantWarnings(
            new ApiServerWrites(client, Clock.systemUTC())::publishAbout, Clock.systemUTC());
    var access =
        new ClusterAccessReconciler(
            client, users, clusters, options.namespaces(), warnings, userStores, turns);
    users.onChange(access::checkLeft);
    register(
        new RaftUserReconciler(
            client,
            users,
            clusters,
            options.namespaces(),
            userStores,
            turns,
            access::wake,
            Clock.systemUTC()),
        RaftUserReconciler.NAME,
        users::newStore,
        _ -> {});
    register(
        access,
        ClusterAccessReconciler.NAME,
        clusters::newMirror,
        it ->
            it.withGenerationAware(false).withOnUpdateFilter(ClusterAccessReconciler::isConcerned));
  }

  public boolean isHealthy() {
    return started.get() && operator.getRuntimeInfo().allEventSourcesAreHealthy();
  }

  public OperatorMetrics metrics() {
    return metrics;
  }

  /** Exits at once after the Lease is lost, because another operator may already be acting. */
  private void leadsNoMore() {
    if (!closing.get()) {
      LOG.warn("{} has lost the Lease and is exiting", identity);
      System.exit(1);
    }
  }

  /** Exits if the operator holds the Lease without working. The shutdown gives the Lease up. */
  private void checkItself() {
    var signs =
        new Watchdog.Signs(
            Duration.ofNanos(System.nanoTime()),
            turns.standstill(),
            isHealthy(),
            Heap.collectionTime());
    Optional<String> why = watchdog.check(signs);
    if (why.isPresent() && leads.get() && !closing.get()) {
      LOG.error("the operator cannot do its work, and exits for a standby: {}", why.get());
      System.exit(1);
    }
  }

  @Override
  public void close() {
    closing.set(true);
    turns.close();
    operator.stop();
    if (started.get()) {
      var _ =
          CompletableFuture.allOf(
                  CompletableFuture.runAsync(dying::release, questions),
                  CompletableFuture.runAsync(
                      () -> lease.ifPresent(LeaseReleaser::resign), questions))
              .completeOnTimeout(null, LAST_DEED_SECONDS, TimeUnit.SECONDS)
              .exceptionally(_ -> null)
              .join();
    }
    questions.shutdownNow();
    timer.shutdownNow();
  }

  private void configure(
      ConfigurationServiceOverrider overrider, KubernetesClient client, OperatorOptions options) {
    overrider
        .withKubernetesClient(client)
        .withCloseClientOnStop(false)
        // Turns decides how many passes work at once, and which.
        .withExecutorService(Executors.newVirtualThreadPerTaskExecutor())
        .withMetrics(
            new FinalizerTurns(turns, RaftClusterReconciler.NAME, RaftClusterReconciler.FINALIZER))
        .withResourceCloner(
            new Cloner() {
              /*
               * Only the removal of a finalizer modifies a resource, and a copy costs much CPU
               * time.
               */
              @Override
              public <R extends HasMetadata> R clone(R resource) {
                return resource.isMarkedForDeletion()
                    ? client.getKubernetesSerialization().clone(resource)
                    : resource;
              }
            })
        .withCacheSyncTimeout(FIRST_LISTS)
        .withReconciliationTerminationTimeout(STOP_TIMEOUT);
    if (options.elects()) {
      overrider.withLeaderElectionConfiguration(
          LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(options.leaseName())
              .withLeaseNamespace(options.leaseNamespace())
              .withIdentity(identity)
              // The SDK would exit even when the Lease is given up in a normal shutdown, before
              // close() has removed the finalizers. leadsNoMore() exits instead.
              .withExitOnStopLeading(false)
              .withLeaderCallbacks(
                  new LeaderCallbacks(() -> leads.set(true), this::leadsNoMore, _ -> {}))
              .build());
    }
  }

  /** Whether an update needs a pass. Status updates do not, because the operator writes them. */
  static boolean concernsUs(RaftCluster now, RaftCluster before) {
    return !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
        || !Objects.equals(now.getMetadata().getFinalizers(), before.getMetadata().getFinalizers())
        || !Objects.equals(
            now.getMetadata().getAnnotations(), before.getMetadata().getAnnotations())
        || now.getMetadata().getDeletionTimestamp() != null;
  }

  private <R extends HasMetadata> void register(
      Reconciler<R> reconciler,
      String name,
      Supplier<ItemStore<R>> stores,
      Consumer<ControllerConfigurationOverrider<R>> settings) {
    var overrider =
        ControllerConfigurationOverrider.override(
            operator.getConfigurationService().getConfigurationFor(reconciler));
    overrider
        .withName(name)
        // By default the SDK gives up after five attempts, until something changes.
        .withRetry(
            new GenericRetry()
                .withoutMaxAttempts()
                .setInitialInterval(FIRST_RETRY_MILLIS)
                .setIntervalMultiplier(RETRY_FACTOR)
                .setMaxInterval(LONGEST_RETRY_MILLIS));
    if (options.namespaces().isEmpty()) {
      overrider.watchingAllNamespaces();
    } else {
      overrider.settingNamespaces(options.namespaces());
    }
    settings.accept(overrider);
    operator.register(reconciler, Informers.storing(overrider.build(), stores));
  }
}
