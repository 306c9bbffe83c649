package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.process.turns.Intervals;
import sys.storage.raftcluster.operator.process.turns.Lane;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/**
 * Publishes a cluster's CA and the plugin's pods, removes the users whose RaftUser or grant is
 * gone, and keeps guests within their present grants.
 *
 * <p>A RaftUser has no finalizer. This controller compares the store with the resources instead, so
 * it also removes a user that a restore has brought back, and no deletion waits for a cluster that
 * is hibernated or lost.
 */
public final class ClusterAccessReconciler implements Reconciler<RaftCluster> {
  public static final String NAME = "raftcluster-access";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterAccessReconciler.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  /** Labels of namespaces are not watched, and a lost one must end the logins within 15 s. */
  private static final Duration GRANT_INTERVAL = Duration.ofSeconds(10);

  private final KubernetesClient client;
  private final Cached<RaftUser> users;
  private final Cached<RaftCluster> clusters;
  private final Set<String> watched;
  private final GrantWarnings warnings;
  private final UserStores stores;
  private final Turns turns;
  private final CommandPods commandPods;
  private final SimpleInboundEventSource<RaftCluster> wakes =
      new SimpleInboundEventSource<>("users");

  /**
   * Creates the controller.
   *
   * @param watched the namespaces that the operator watches; empty for all
   */
  public ClusterAccessReconciler(
      KubernetesClient client,
      Cached<RaftUser> users,
      Cached<RaftCluster> clusters,
      Set<String> watched,
      GrantWarnings warnings,
      UserStores stores,
      Turns turns) {
    this.client = client;
    this.users = users;
    this.clusters = clusters;
    this.watched = watched;
    this.warnings = warnings;
    this.stores = stores;
    this.turns = turns;
    this.commandPods = new CommandPods(client);
  }

  /** Brings the cluster's pass forward if this version of a user no longer belongs to it. */
  public void checkLeft(RaftUser user) {
    ClusterName cluster = ClusterName.of(user);
    // A stranger's resources must not keep a cluster busy.
    boolean mayBeUser =
        !UserName.of(user).isGuest()
            || clusters
                .get(cluster.namespace(), cluster.name())
                .filter(it -> it.getSpec() != null && !it.getSpec().grants().isEmpty())
                .isPresent();
    if (mayBeUser
        && !belongsTo(
            cluster, users.get(user.getMetadata().getNamespace(), user.getMetadata().getName()))) {
      wake(user);
    }
  }

  /** Brings forward the pass of the cluster that a user names. */
  public void wake(RaftUser user) {
    ClusterName cluster = ClusterName.of(user);
    wakes.propagateEvent(new ResourceID(cluster.name(), cluster.namespace()));
  }

  private static boolean belongsTo(ClusterName cluster, Optional<RaftUser> user) {
    return user.filter(it -> !it.isMarkedForDeletion())
        .filter(it -> it.getSpec() == null || ClusterName.of(it).equals(cluster))
        .isPresent();
  }

  /**
   * A new leader may have restored data, and a new condition may be a step in a change of the CA.
   */
  public static boolean isConcerned(RaftCluster now, RaftCluster before) {
    return !summary(now).equals(summary(before));
  }

  private static List<String> summary(RaftCluster cluster) {
    RaftClusterStatus status =
        Objects.requireNonNullElse(cluster.getStatus(), RaftClusterStatus.EMPTY);
    return Stream.concat(
            Stream.of(status.leader(), CommandPods.version(cluster)),
            status.conditions().stream()
                .filter(it -> it.getType().equals("Encrypted"))
                .map(it -> it.getReason() + it.getMessage()))
        .toList();
  }

  @Override
  public List<EventSource<?, RaftCluster>> prepareEventSources(
      EventSourceContext<RaftCluster> context) {
    return List.of(wakes);
  }

  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster cluster, Context<RaftCluster> context)
      throws InterruptedException {
    ObjectMeta metadata = cluster.getMetadata();
    Duration delay =
        turns
            .take(
                Lane.CHECKS, metadata.getNamespace(), metadata.getName(), () -> reconcile(cluster))
            .orElse(CHECK_INTERVAL);
    return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(delay);
  }

  /** Runs one pass, and returns the time until the next. */
  public Duration reconcile(RaftCluster cluster) {
    Duration rest = Intervals.stretched(CHECK_INTERVAL, clusters.size());
    if (cluster.isMarkedForDeletion() || Unreadable.why(cluster).isPresent()) {
      return rest;
    }
    commandPods.keep(cluster);
    var grants = new Grants(client, cluster, watched);
    grants.hindrance().ifPresent(it -> warnings.warn(cluster, it));
    Optional<UserStore> store = stores.of(cluster);
    if (store.isEmpty()) {
      return RETRY_INTERVAL;
    }
    boolean hasGrants = !cluster.getSpec().grants().isEmpty();
    Duration delay = hasGrants ? GRANT_INTERVAL : rest;
    try {
      checkUsers(store.get(), grants);
    } catch (Obstacle obstacle) {
      LOG.debug(
          "{}: its users are checked later: {}",
          cluster.getMetadata().getName(),
          obstacle.getMessage());
      delay =
          obstacle.state().reason() == UserReason.WAITING_FOR_CLUSTER
                  && cluster.getSpec().replicas() > 0
              ? (hasGrants ? RETRY_INTERVAL : CHECK_INTERVAL)
              : rest;
    }
    new CaConfigMap(client, cluster).keep(store.get().seen().workload().tls());
    return delay;
  }

  private void checkUsers(UserStore store, Grants grants) throws Obstacle {
    ClusterName cluster = ClusterName.of(store.cluster());
    var surplus = new ArrayList<Map.Entry<String, String>>();
    for (Map.Entry<String, String> user : store.ownUsers().entrySet()) {
      if (user.getKey().startsWith(UserStore.QUOTA_HOLDER)) {
        if (!grants.limits(user.getKey().substring(UserStore.QUOTA_HOLDER.length()))) {
          surplus.addLast(user); // A quota must outlast its guests.
        }
      } else if (!stays(
          UserName.parse(user.getKey(), cluster.namespace()), user.getValue(), store, grants)) {
        surplus.addFirst(user);
      }
    }
    for (Map.Entry<String, String> user : surplus) {
      // An uninstallation deletes the cluster just before its users, and the cache may lag.
      if (Optional.ofNullable(client.resource(store.cluster()).get())
          .filter(it -> !it.isMarkedForDeletion())
          .isEmpty()) {
        return;
      }
      new KeptPasswords(client, store.cluster()).forget(user.getKey());
      store.remove(user.getKey(), user.getValue());
      LOG.info(
          "{}: removed the user {}, which has no RaftUser or no grant", cluster, user.getKey());
    }
  }

  private boolean stays(UserName name, String owner, UserStore store, Grants grants)
      throws Obstacle {
    if (name.isGuest() && grants.of(name.namespace()).isEmpty()) {
      return false;
    }
    ClusterName cluster = ClusterName.of(store.cluster());
    Optional<RaftUser> user = users.get(name.namespace(), name.name());
    if (!belongsTo(cluster, user)) {
      // The cache may not show a user yet that an earlier operator has declared.
      user =
          ByName.get(client.resources(RaftUser.class).inNamespace(name.namespace()), name.name());
    }
    return belongsTo(cluster, user)
        && (!name.isGuest() || fitToGrant(user.orElseThrow(), owner, store, grants));
  }

  /**
   * Gives a guest the rights of its present grant, or returns false. This does not wait for the
   * guest's own pass, which its namespace could delay.
   */
  private boolean fitToGrant(RaftUser user, String owner, UserStore store, Grants grants)
      throws Obstacle {
    if (Unreadable.why(user).isPresent() || !UserName.of(user).isGuest()) {
      return false;
    }
    try {
      AdmittedUser guest = AdmittedUser.of(user, grants, users);
      if (!owner.endsWith(guest.mark())) {
        var _ = store.declare(guest, Optional.empty());
      }
      return true;
    } catch (Obstacle obstacle) {
      if (obstacle.state().reason() == UserReason.WAITING_FOR_CLUSTER) {
        throw obstacle;
      }
      return false;
    }
  }
}
