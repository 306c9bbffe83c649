package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserStatus;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.pass.report.SpecState;
import sys.storage.raftcluster.operator.pass.report.WaitConditions;
import sys.storage.raftcluster.operator.process.turns.Lane;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/**
 * Checks each RaftUser periodically, because neither the store nor Secrets are watched. The {@link
 * ClusterAccessReconciler} removes the users of deleted resources.
 */
public final class RaftUserReconciler implements Reconciler<RaftUser> {
  public static final String NAME = "raftuser";

  private static final Logger LOG = LoggerFactory.getLogger(RaftUserReconciler.class);
  private static final String READY = "Ready";
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

  /** How long a user keeps its status while the pass of its cluster is still waiting for a turn. */
  private static final Duration LONGEST_BACKLOG = Duration.ofMinutes(10);

  /** An obstacle that is older than this is not about to pass. */
  private static final Duration RETRIED_FOR = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final Cached<RaftUser> users;
  private final Cached<RaftCluster> clusters;
  private final Set<String> watched;
  private final UserStores stores;
  private final Turns turns;
  private final Consumer<RaftUser> leftBehind;
  private final InstantSource clock;
  private final DrawnPasswords passwords = new DrawnPasswords();
  private final AtomicReference<@Nullable Instant> firstPass = new AtomicReference<>();

  /**
   * Creates the controller.
   *
   * @param watched the namespaces that the operator watches; empty for all
   * @param leftBehind is told of a user whose resource or grant changed while the pass declared it
   */
  public RaftUserReconciler(
      KubernetesClient client,
      Cached<RaftUser> users,
      Cached<RaftCluster> clusters,
      Set<String> watched,
      UserStores stores,
      Turns turns,
      Consumer<RaftUser> leftBehind,
      InstantSource clock) {
    this.client = client;
    this.users = users;
    this.clusters = clusters;
    this.watched = watched;
    this.stores = stores;
    this.turns = turns;
    this.leftBehind = leftBehind;
    this.clock = clock;
  }

  /**
   * Returns the cluster that a user names, even if its spec cannot be read. A guest's has a
   * namespace.
   */
  public static String clusterOf(RaftUser user) {
    ClusterName cluster = ClusterName.of(user);
    return UserName.of(user).isGuest() ? cluster.toString() : cluster.name();
  }

  @Override
  public UpdateControl<RaftUser> reconcile(RaftUser queued, Context<RaftUser> context)
      throws InterruptedException {
    Duration delay =
        turns
            .take(
                Lane.USERS,
                queued.getMetadata().getNamespace(),
                clusterOf(queued),
                () -> reconcile(queued))
            .orElse(CHECK_INTERVAL);
    return UpdateControl.<RaftUser>noUpdate().rescheduleAfter(delay);
  }

  /** Runs one pass, and returns the time until the next. */
  public Duration reconcile(RaftUser queued) {
    Optional<RaftUser> current = current(queued);
    if (current.isEmpty()) {
      return CHECK_INTERVAL;
    }
    RaftUser user = current.get();
    Optional<UserPass.Result> result;
    try {
      RaftCluster cluster = namedCluster(user);
      AdmittedUser admitted = AdmittedUser.of(user, new Grants(client, cluster, watched), users);
      result =
          storeOf(cluster)
              .map(store ->
                  new UserPass(client, admitted, store).run(stores, passwords, clock.instant()));
      if (admitted.grant().isPresent() && hasChanged(cluster)) {
        leftBehind.accept(user);
      }
    } catch (Obstacle obstacle) {
      result = Optional.of(new UserPass.Result(obstacle.state(), existingSecret(user), List.of()));
    }
    if (current(user).filter(it -> clusterOf(it).equals(clusterOf(user))).isEmpty()) {
      leftBehind.accept(user);
      return RETRY_INTERVAL;
    }
    result.ifPresent(it -> report(user, it));
    return result.filter(it -> isLasting(user, it.state())).isPresent()
        ? CHECK_INTERVAL
        : RETRY_INTERVAL;
  }

  private Optional<RaftUser> current(RaftUser user) {
    return users
        .get(user.getMetadata().getNamespace(), user.getMetadata().getName())
        .filter(it -> !it.isMarkedForDeletion());
  }

  private boolean isLasting(RaftUser user, SpecState state) {
    String longAgo = clock.instant().minus(RETRIED_FOR).toString();
    return state instanceof SpecState.InEffect
        || state.reason() == UserReason.CLUSTER_INACTIVE
        || conditions(user).stream()
            .filter(it -> it.getType().equals(READY) && state.reason().matches(it))
            .anyMatch(it -> String.valueOf(it.getLastTransitionTime()).compareTo(longAgo) < 0);
  }

  private static List<Condition> conditions(RaftUser user) {
    return user.getStatus() == null ? List.of() : user.getStatus().conditions();
  }

  private Optional<RaftCluster> find(ClusterName name) {
    return clusters.get(name.namespace(), name.name()).filter(it -> !it.isMarkedForDeletion());
  }

  private boolean hasChanged(RaftCluster cluster) {
    return find(ClusterName.of(cluster))
        .filter(
            it -> it.getMetadata().getGeneration().equals(cluster.getMetadata().getGeneration()))
        .isEmpty();
  }

  private RaftCluster namedCluster(RaftUser user) throws Obstacle {
    firstPass.compareAndSet(null, clock.instant());
    Optional<String> unreadable = Unreadable.why(user);
    if (unreadable.isPresent()) {
      throw new Obstacle(UserReason.UNREADABLE, unreadable.get());
    }
    return find(ClusterName.of(user)).orElseThrow(() -> noCluster(user));
  }

  private Obstacle noCluster(RaftUser user) {
    ClusterName name = ClusterName.of(user);
    if (!Grants.isWatched(name.namespace(), watched)) {
      return new Obstacle(
          UserReason.NOT_GRANTED,
          "the operator does not watch the namespace %s: ask its administrator to add it"
              .formatted(name.namespace()));
    }
    return UserName.of(user).isGuest()
        ? AdmittedUser.notGranted(user)
        : new Obstacle(
            UserReason.NO_CLUSTER,
            "there is no RaftCluster %s: create it, or correct spec.cluster"
                .formatted(name.name()));
  }

  /** Returns empty while the operator is behind with the cluster, which says nothing about it. */
  private Optional<UserStore> storeOf(RaftCluster cluster) throws Obstacle {
    String name = cluster.getMetadata().getName();
    if (cluster.getSpec().replicas() == 0 && Unreadable.why(cluster).isEmpty()) {
      throw new Obstacle(
          UserReason.CLUSTER_INACTIVE, "the RaftCluster %s is hibernated".formatted(name));
    }
    Optional<UserStore> store = stores.of(cluster);
    Instant since = stores.observedAt(cluster).orElse(Objects.requireNonNull(firstPass.get()));
    boolean fails = cluster.getStatus() != null && StatusReader.operatorFails(cluster.getStatus());
    if (store.isEmpty() && (fails || since.plus(LONGEST_BACKLOG).isBefore(clock.instant()))) {
      throw new Obstacle(
          UserReason.WAITING_FOR_CLUSTER,
          "the operator has not reached the RaftCluster %s lately: see its status".formatted(name));
    }
    return store;
  }

  private String existingSecret(RaftUser user) {
    var secret = new UserSecret(user);
    Secret found =
        client
            .secrets()
            .inNamespace(user.getMetadata().getNamespace())
            .withName(secret.name())
            .get();
    return found != null && secret.owns(found) ? secret.name() : "";
  }

  private void report(RaftUser user, UserPass.Result result) {
    long generation = user.getMetadata().getGeneration();
    var conditions = new WaitConditions(conditions(user), generation, clock.instant());
    var status =
        new RaftUserStatus(
            generation,
            result.secretName(),
            result.quotas().stream()
                .map(QuotaStatus::share)
                .max(Double::compare)
                .map(it -> Math.round(100 * it) + "%")
                .orElse(""),
            result.quotas().stream()
                .map(it ->
                    new RaftUserStatus.QuotaUse(
                        it.prefix(), it.keys(), it.maxKeys(), it.bytes(), it.maxBytes()))
                .toList(),
            PrefixWarnings.of(
                user, () -> users.ofCluster(user.getMetadata().getNamespace(), clusterOf(user))),
            conditions.addTo(
                List.of(conditions.condition(READY, readiness(result.state()), result.state())),
                result.state()));
    if (!status.equals(user.getStatus())) {
      Unreadable.why(user)
          .ifPresent(why -> LOG.warn("{}: {}", user.getMetadata().getNamespace(), why));
      var wanted = new RaftUser();
      wanted.setMetadata(
          new ObjectMetaBuilder()
              .withName(user.getMetadata().getName())
              .withNamespace(user.getMetadata().getNamespace())
              .withResourceVersion(user.getMetadata().getResourceVersion())
              .build());
      wanted.setStatus(status);
      client.resource(wanted).subresource("status").patch(OwnedObjects.APPLY);
    }
  }

  private static String readiness(SpecState state) {
    if (state instanceof SpecState.InEffect) {
      return "True";
    }
    return state.reason() == UserReason.WAITING_FOR_CLUSTER ? "Unknown" : "False";
  }
}
