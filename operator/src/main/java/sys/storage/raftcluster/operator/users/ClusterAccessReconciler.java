package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.RaftUser;

/**
 * Publishes a cluster's CA, and removes the users whose RaftUser is gone.
 *
 * <p>A RaftUser has no finalizer. This controller compares the store with the resources instead, so
 * it also removes a user that a restore has brought back, and no deletion waits for a cluster that
 * is hibernated or lost.
 */
public final class ClusterAccessReconciler implements Reconciler<RaftCluster> {
  public static final String NAME = "raftcluster-access";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterAccessReconciler.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

  private final KubernetesClient client;
  private final UserStores stores;

  public ClusterAccessReconciler(KubernetesClient client, UserStores stores) {
    this.client = client;
    this.stores = stores;
  }

  /** A new leader may have restored data, and a new reason may be a step in a change of the CA. */
  public static boolean isConcerned(RaftCluster now, RaftCluster before) {
    return !summary(now).equals(summary(before));
  }

  private static List<String> summary(RaftCluster cluster) {
    RaftClusterStatus status =
        Objects.requireNonNullElse(cluster.getStatus(), RaftClusterStatus.EMPTY);
    return Stream.concat(
            Stream.of(status.leader()),
            status.conditions().stream()
                .filter(it -> it.getType().equals("Encrypted"))
                .map(Condition::getReason))
        .toList();
  }

  @Override
  public List<EventSource<?, RaftCluster>> prepareEventSources(
      EventSourceContext<RaftCluster> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(RaftUser.class, RaftCluster.class)
                .withSecondaryToPrimaryMapper(
                    user ->
                        Set.of(
                            new ResourceID(
                                user.getSpec().cluster(), user.getMetadata().getNamespace())))
                .withOnAddFilter(_ -> false)
                .withOnUpdateFilter((now, _) -> now.isMarkedForDeletion())
                .build(),
            context));
  }

  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster cluster, Context<RaftCluster> context) {
    reconcile(cluster);
    return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(CHECK_INTERVAL);
  }

  /** Runs one pass. */
  public void reconcile(RaftCluster cluster) {
    Optional<UserStore> store = stores.of(cluster);
    if (store.isEmpty() || cluster.isMarkedForDeletion()) {
      return;
    }
    try {
      removeUndeclared(store.get());
    } catch (Obstacle obstacle) {
      LOG.debug(
          "{}: its users are checked later: {}",
          cluster.getMetadata().getName(),
          obstacle.getMessage());
    }
    new CaConfigMap(client, cluster).keep(store.get().seen().workload().tls());
  }

  private void removeUndeclared(UserStore store) throws Obstacle {
    // The store is read first, so the list has the resource of every user that was just created.
    Map<String, String> owners = store.ownUsers();
    if (owners.isEmpty()) {
      return;
    }
    ObjectMeta cluster = store.cluster().getMetadata();
    Set<String> wanted =
        client
            .resources(RaftUser.class)
            .inNamespace(cluster.getNamespace())
            .list()
            .getItems()
            .stream()
            .filter(
                it -> it.getSpec().cluster().equals(cluster.getName()) && !it.isMarkedForDeletion())
            .map(it -> it.getMetadata().getName())
            .collect(Collectors.toSet());
    for (Map.Entry<String, String> user : owners.entrySet()) {
      if (!wanted.contains(user.getKey())) {
        store.remove(user.getKey(), user.getValue());
        LOG.info(
            "{}/{}: removed the user {}, which has no RaftUser",
            cluster.getNamespace(),
            cluster.getName(),
            user.getKey());
      }
    }
  }
}
