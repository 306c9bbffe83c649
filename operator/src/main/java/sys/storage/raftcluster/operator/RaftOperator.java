package sys.storage.raftcluster.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.act.ActionExecutor;
import sys.storage.raftcluster.operator.act.ApiServerWrites;
import sys.storage.raftcluster.operator.act.OperatorEpoch;
import sys.storage.raftcluster.operator.backup.RaftBackupReconciler;
import sys.storage.raftcluster.operator.backup.ScheduledBackups;
import sys.storage.raftcluster.operator.deletion.ClusterFinalizer;
import sys.storage.raftcluster.operator.deletion.TerminatingNamespaceCleanup;
import sys.storage.raftcluster.operator.election.AbandonedLeaseReleaser;
import sys.storage.raftcluster.operator.election.LeaseOperatorEpoch;
import sys.storage.raftcluster.operator.loop.RaftClusterReconciler;
import sys.storage.raftcluster.operator.loop.Reconciliation;
import sys.storage.raftcluster.operator.metrics.OperatorMetrics;
import sys.storage.raftcluster.operator.observe.AdminClients;
import sys.storage.raftcluster.operator.observe.MemberReports;
import sys.storage.raftcluster.operator.observe.NodeObserver;
import sys.storage.raftcluster.operator.users.ClusterAccessReconciler;
import sys.storage.raftcluster.operator.users.RaftUserReconciler;
import sys.storage.raftcluster.operator.users.UserStores;

/** The running operator. */
public final class RaftOperator implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftOperator.class);
  private static final int CLUSTERS_AT_ONCE = 8;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);
  private static final long FIRST_RETRY_MILLIS = 200;
  private static final long LONGEST_RETRY_MILLIS = 5_000;
  private static final double RETRY_FACTOR = 2;
  private static final long LEASE_LOOK_SECONDS = 2;

  /**
   * The time limit for removing finalizers at shutdown. Together with {@link #STOP_TIMEOUT}, it
   * must be shorter than the pod's termination grace period in the manifests.
   */
  private static final long LAST_DEED_SECONDS = 3;

  /** The identity by which this process holds the Lease. */
  private final String identity =
      Objects.requireNonNullElse(System.getenv("HOSTNAME"), "operator") + "_" + UUID.randomUUID();

  private final ScheduledExecutorService standby =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final ExecutorService questions = Executors.newVirtualThreadPerTaskExecutor();
  private final OperatorMetrics metrics = new OperatorMetrics();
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
    userStores = new UserStores(members, nodes, epoch, Clock.systemUTC());
    operator = new Operator(overrider -> configure(overrider, client, options));
    operator.register(
        new RaftClusterReconciler(
            reconciliation,
            new ClusterFinalizer(writes, Clock.systemUTC()),
            metrics,
            Clock.systemUTC()),
        overrider -> configure(overrider, options));
    dying =
        new TerminatingNamespaceCleanup(
            client, options.namespaces(), RaftClusterReconciler.FINALIZER);
    if (options.elects()) {
      standBy(client, options);
    }
  }

  private void standBy(KubernetesClient client, OperatorOptions options) {
    var lease =
        new AbandonedLeaseReleaser(
            client, options.leaseNamespace(), options.leaseName(), identity, Clock.systemUTC());
    var unused =
        standby.scheduleWithFixedDelay(
            () -> {
              if (!lease.isWaitedFor(System.nanoTime())) {
                standby.shutdown();
              }
            },
            LEASE_LOOK_SECONDS,
            LEASE_LOOK_SECONDS,
            TimeUnit.SECONDS);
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
  }

  private void makeBackups() {
    var writes = new ApiServerWrites(client, Clock.systemUTC());
    operator.register(
        new RaftBackupReconciler(client, writes::publishAbout, Clock.systemUTC()),
        overrider -> {
          configure(overrider, RaftBackupReconciler.NAME, options);
          // A drill changes the status, and the record in the annotation must follow.
          overrider.withGenerationAware(false);
        });
    operator.register(
        new ScheduledBackups(
            client,
            options.namespaces(),
            writes::publishAbout,
            members,
            metrics.clusters(),
            Clock.systemUTC()),
        overrider -> {
          configure(overrider, ScheduledBackups.NAME, options);
          overrider.withGenerationAware(false).withOnUpdateFilter(ScheduledBackups::isConcerned);
        });
  }

  private void manageUsers() {
    operator.register(
        new RaftUserReconciler(client, userStores, Clock.systemUTC()),
        overrider -> configure(overrider, RaftUserReconciler.NAME, options));
    operator.register(
        new ClusterAccessReconciler(client, userStores),
        overrider -> {
          configure(overrider, ClusterAccessReconciler.NAME, options);
          overrider
              .withGenerationAware(false)
              .withOnUpdateFilter(ClusterAccessReconciler::isConcerned);
        });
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

  @Override
  public void close() {
    closing.set(true);
    operator.stop();
    if (started.get()) {
      var _ =
          CompletableFuture.runAsync(dying::release, questions)
              .completeOnTimeout(null, LAST_DEED_SECONDS, TimeUnit.SECONDS)
              .exceptionally(_ -> null)
              .join();
    }
    questions.shutdownNow();
    standby.shutdownNow();
  }

  private void configure(
      ConfigurationServiceOverrider overrider, KubernetesClient client, OperatorOptions options) {
    overrider
        .withKubernetesClient(client)
        .withCloseClientOnStop(false)
        .withConcurrentReconciliationThreads(CLUSTERS_AT_ONCE)
        .withReconciliationTerminationTimeout(STOP_TIMEOUT);
    if (options.elects()) {
      overrider.withLeaderElectionConfiguration(
          LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(options.leaseName())
              .withLeaseNamespace(options.leaseNamespace())
              .withIdentity(identity)
              // The SDK would exit even when the Lease is given up in a normal shutdown, before
              // close() has removed the finalizers. leadsNoMore() exits instead.
              .withExitOnStopLeading(false)
              .withLeaderCallbacks(new LeaderCallbacks(() -> {}, this::leadsNoMore, _ -> {}))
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

  private static void configure(
      ControllerConfigurationOverrider<RaftCluster> overrider, OperatorOptions options) {
    configure(overrider, RaftClusterReconciler.NAME, options);
    overrider
        .withFinalizer(RaftClusterReconciler.FINALIZER)
        // By default only a new generation triggers a pass, so annotations would be seen late.
        .withGenerationAware(false)
        .withOnUpdateFilter(RaftOperator::concernsUs)
        .withReconciliationMaxInterval(LONGEST_SILENCE);
  }

  private static <R extends HasMetadata> void configure(
      ControllerConfigurationOverrider<R> overrider, String name, OperatorOptions options) {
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
  }
}
