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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
 * Publishes a cluster's CA and the plugin's pods, and removes the users whose RaftUser is gone.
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

  private final KubernetesClient client;
  private final Cached<RaftUser> users;
  private final Cached<RaftCluster> clusters;
  private final UserStores stores;
  private final Turns turns;
  private final CommandPods commandPods;
  private final SimpleInboundEventSource<RaftCluster> wakes =
      new SimpleInboundEventSource<>("users");

  public ClusterAccessReconciler(
      KubernetesClient client,
      Cached<RaftUser> users,
      Cached<RaftCluster> clusters,
      UserStores stores,
      Turns turns) {
    this.client = client;
    this.users = users;
    this.clusters = clusters;
    this.stores = stores;
    this.turns = turns;
    this.commandPods = new CommandPods(client);
  }

  /** Brings the cluster's pass forward if this version of a user no longer belongs to it. */
  public void checkLeft(RaftUser user) {
    String namespace = user.getMetadata().getNamespace();
    String cluster = RaftUserReconciler.clusterOf(user);
    if (!belongsTo(cluster, users.get(namespace, user.getMetadata().getName()))) {
      wakes.propagateEvent(new ResourceID(cluster, namespace));
    }
  }

  private static boolean belongsTo(String cluster, Optional<RaftUser> user) {
    return user.filter(it -> !it.isMarkedForDeletion())
        .filter(it -> it.getSpec() == null || it.getSpec().cluster().equals(cluster))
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
    Optional<UserStore> store = stores.of(cluster);
    if (store.isEmpty()) {
      return RETRY_INTERVAL;
    }
    Duration delay = rest;
    try {
      removeUndeclared(store.get());
    } catch (Obstacle obstacle) {
      LOG.debug(
          "{}: its users are checked later: {}",
          cluster.getMetadata().getName(),
          obstacle.getMessage());
      delay =
          obstacle.state().reason() == UserReason.WAITING_FOR_CLUSTER
                  && cluster.getSpec().replicas() > 0
              ? CHECK_INTERVAL
              : rest;
    }
    new CaConfigMap(client, cluster).keep(store.get().seen().workload().tls());
    return delay;
  }

  private void removeUndeclared(UserStore store) throws Obstacle {
    String namespace = store.cluster().getMetadata().getNamespace();
    String cluster = store.cluster().getMetadata().getName();
    var resources = client.resources(RaftUser.class).inNamespace(namespace);
    for (Map.Entry<String, String> user : store.ownUsers().entrySet()) {
      String name = user.getKey();
      // The cache may not show a user yet that an earlier operator has declared.
      if (!belongsTo(cluster, users.get(namespace, name))
          && !belongsTo(cluster, ByName.get(resources, name))) {
        // An uninstallation deletes the cluster just before its users, and the cache may lag.
        if (Optional.ofNullable(client.resource(store.cluster()).get())
            .filter(it -> !it.isMarkedForDeletion())
            .isEmpty()) {
          return;
        }
        new KeptPasswords(client, store.cluster()).forget(name);
        store.remove(name, user.getValue());
        LOG.info("{}/{}: removed the user {}, which has no RaftUser", namespace, cluster, name);
      }
    }
  }
}
