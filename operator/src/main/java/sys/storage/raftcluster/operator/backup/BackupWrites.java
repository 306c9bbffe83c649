package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;

/** Writes single fields of resources whose other fields belong to other controllers. */
record BackupWrites(KubernetesClient client, InstantSource clock) {

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  static List<Condition> conditions(RaftCluster cluster) {
    return cluster.getStatus() == null ? List.of() : cluster.getStatus().conditions();
  }

  static Optional<Condition> find(List<Condition> conditions, String type) {
    return conditions.stream().filter(one -> one.getType().equals(type)).findFirst();
  }

  /**
   * Sets or removes one condition. Writes nothing if the condition is unchanged.
   *
   * @param before all current conditions of the resource
   * @param manager the field manager, which must own this condition and no other
   */
  void condition(
      HasMetadata resource,
      List<Condition> before,
      String type,
      Optional<Condition> wanted,
      String manager) {
    Optional<Condition> old = find(before, type);
    Optional<Condition> now = wanted.map(it -> since(it, old));
    if (now.equals(old)) {
      return;
    }
    client
        .resource(resource)
        .subresource("status")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(manager)
                .withForce(true)
                .build(),
            JSON.asJson(
                Map.of(
                    "apiVersion", resource.getApiVersion(),
                    "kind", resource.getKind(),
                    "metadata", Map.of("name", resource.getMetadata().getName()),
                    "status", Map.of("conditions", now.stream().toList()))));
  }

  private Condition since(Condition now, Optional<Condition> before) {
    return new ConditionBuilder(now)
        .withLastTransitionTime(
            before
                .filter(old -> old.getStatus().equals(now.getStatus()))
                .map(Condition::getLastTransitionTime)
                .orElseGet(() -> clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()))
        .build();
  }

  void annotate(RaftCluster cluster, String name, String value) {
    client
        .resources(RaftCluster.class)
        .inNamespace(cluster.getMetadata().getNamespace())
        .withName(cluster.getMetadata().getName())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JSON.asJson(Map.of("metadata", Map.of("annotations", Map.of(name, value)))));
  }
}
