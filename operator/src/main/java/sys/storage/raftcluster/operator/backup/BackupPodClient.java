package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.operator.workload.BackupPods;

/** Finds, creates and deletes the backup, restore, drill and archive pods. */
record BackupPodClient(KubernetesClient client) {

  private static final int CONFLICT = 409;

  /** Finds a pod by listing, because the operator has no permission to get single pods. */
  Optional<Pod> find(String namespace, String name) {
    return client
        .pods()
        .inNamespace(namespace)
        .withField("metadata.name", name)
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  /**
   * Whether any cluster has a drill pod, which restores a backup as a test.
   *
   * @param namespaces the namespaces that the operator may read; empty means all
   */
  boolean isDrilling(Set<String> namespaces) {
    return namespaces.isEmpty()
        ? !client.pods().inAnyNamespace().withLabel(BackupPods.DRILL).list().getItems().isEmpty()
        : namespaces.stream()
            .map(one -> client.pods().inNamespace(one).withLabel(BackupPods.DRILL).list())
            .anyMatch(found -> !found.getItems().isEmpty());
  }

  /** Creates the pod, unless another pass has already created it. */
  void create(Pod pod) {
    try {
      client.resource(pod).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != CONFLICT) {
        throw e;
      }
    }
  }

  void delete(Pod pod) {
    client.resource(pod).delete();
  }
}
