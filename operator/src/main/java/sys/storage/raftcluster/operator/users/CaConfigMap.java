package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Optional;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ownership;

/** The ConfigMap that lets clients verify the members without access to the members' key. */
record CaConfigMap(KubernetesClient client, RaftCluster cluster) {
  /**
   * Names the ConfigMap in the cluster's status only while it exists and belongs to the cluster.
   */
  void keep(ObservedTls tls) {
    String shown = cluster.getStatus() == null ? "" : cluster.getStatus().caConfigMap();
    Optional<String> authorities =
        tls.access().identity().map(it -> it.texts().get(TlsFiles.AUTHORITY));
    // Pods mount the ConfigMap, so it stays while the members' Secret is only being replaced.
    if (authorities.isEmpty() && (shown.isEmpty() || tls.asked())) {
      return;
    }
    String name = new Names(cluster.getMetadata().getName()).caConfigMap();
    String published = publish(name, authorities) ? name : "";
    if (!published.equals(shown)) {
      String value = published.isEmpty() ? "null" : '"' + published + '"';
      client
          .resource(cluster)
          .subresource("status")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"status\":{\"caConfigMap\":" + value + "}}");
    }
  }

  private boolean publish(String name, Optional<String> authorities) {
    Optional<ConfigMap> found =
        Optional.ofNullable(
            client
                .configMaps()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(name)
                .get());
    if (found.filter(it -> Ownership.isForeign(cluster, it)).isPresent()) {
      return false;
    }
    if (authorities.isEmpty()) {
      found.ifPresent(it -> client.resource(it).delete());
      return false;
    }
    ObjectMeta metadata = new DesiredObjects(cluster, Optional.empty()).secret(name).getMetadata();
    OwnedObjects.keep(
        client,
        new ConfigMapBuilder()
            .withMetadata(metadata)
            .addToData(TlsFiles.AUTHORITY, authorities.get())
            .build(),
        found);
    return true;
  }
}
