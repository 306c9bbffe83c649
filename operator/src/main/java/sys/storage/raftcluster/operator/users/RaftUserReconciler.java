package sys.storage.raftcluster.operator.users;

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
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserStatus;
import sys.storage.raftcluster.operator.reason.UserReason;
import sys.storage.raftcluster.operator.report.SpecState;
import sys.storage.raftcluster.operator.report.WaitConditions;

/**
 * Checks each RaftUser periodically, because neither the store nor Secrets are watched. The {@link
 * ClusterAccessReconciler} removes the users of deleted resources.
 */
public final class RaftUserReconciler implements Reconciler<RaftUser> {
  public static final String NAME = "raftuser";

  private static final String READY = "Ready";
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

  private final KubernetesClient client;
  private final UserStores stores;
  private final InstantSource clock;
  private final AtomicReference<@Nullable Instant> firstPass = new AtomicReference<>();

  public RaftUserReconciler(KubernetesClient client, UserStores stores, InstantSource clock) {
    this.client = client;
    this.stores = stores;
    this.clock = clock;
  }

  @Override
  public UpdateControl<RaftUser> reconcile(RaftUser cached, Context<RaftUser> context) {
    return UpdateControl.<RaftUser>noUpdate().rescheduleAfter(reconcile(cached));
  }

  /** Runs one pass, and returns the time until the next. */
  public Duration reconcile(RaftUser cached) {
    RaftUser user = client.resource(cached).get();
    if (user == null || user.isMarkedForDeletion()) {
      return CHECK_INTERVAL;
    }
    Optional<UserPass.Result> result;
    try {
      result = storeOf(user).map(store -> new UserPass(client, user, store).run(clock.instant()));
    } catch (Obstacle obstacle) {
      result = Optional.of(new UserPass.Result(obstacle.state(), existingSecret(user), List.of()));
    }
    result.ifPresent(it -> report(user, it));
    return result
            .map(UserPass.Result::state)
            .filter(
                it ->
                    it instanceof SpecState.InEffect || it.reason() == UserReason.CLUSTER_INACTIVE)
            .isPresent()
        ? CHECK_INTERVAL
        : RETRY_INTERVAL;
  }

  /** Returns empty while an operator that has just started has not looked at the cluster. */
  private Optional<UserStore> storeOf(RaftUser user) throws Obstacle {
    firstPass.compareAndSet(null, clock.instant());
    String name = user.getSpec().cluster();
    RaftCluster cluster =
        client
            .resources(RaftCluster.class)
            .inNamespace(user.getMetadata().getNamespace())
            .withName(name)
            .get();
    if (cluster == null || cluster.isMarkedForDeletion()) {
      throw new Obstacle(
          UserReason.NO_CLUSTER,
          "there is no RaftCluster %s: create it, or correct spec.cluster".formatted(name));
    }
    if (cluster.getSpec().replicas() == 0) {
      throw new Obstacle(
          UserReason.CLUSTER_INACTIVE, "the RaftCluster %s is hibernated".formatted(name));
    }
    Optional<UserStore> store = stores.of(cluster);
    if (store.isEmpty()
        && Objects.requireNonNull(firstPass.get()).plus(CHECK_INTERVAL).isBefore(clock.instant())) {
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
    var conditions =
        new WaitConditions(
            user.getStatus() == null ? List.of() : user.getStatus().conditions(),
            generation,
            clock.instant());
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
                .map(
                    it ->
                        new RaftUserStatus.QuotaUse(
                            it.prefix(), it.keys(), it.maxKeys(), it.bytes(), it.maxBytes()))
                .toList(),
            conditions.addTo(
                List.of(conditions.condition(READY, readiness(result.state()), result.state())),
                result.state()));
    if (!status.equals(user.getStatus())) {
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
