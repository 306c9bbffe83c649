package sys.storage.raftcluster.operator.deletion;

import static java.util.stream.Collectors.groupingBy;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.Pages;
import sys.storage.raftcluster.operator.process.watch.Trimming;

/**
 * Removes finalizers in terminating namespaces when the operator shuts down. The operator may be
 * deleted together with the namespace of its clusters. No other operator starts then, so the
 * finalizers would block the namespace forever. Kubernetes deletes a namespace's pods before its
 * other objects, so the operator still has its permissions while it shuts down. Skipping the usual
 * cleanup is safe, because the disks are deleted with the namespace in any case.
 *
 * <p>Kubernetes 1.30 to 1.32 may revoke the permissions first. The namespace then stays {@code
 * Terminating} until someone removes the finalizers by hand.
 */
public record TerminatingNamespaceCleanup(
    KubernetesClient client, Set<String> watched, String finalizer) {

  private static final Logger LOG = LoggerFactory.getLogger(TerminatingNamespaceCleanup.class);
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  /** Removes the finalizer from each RaftCluster whose namespace is being deleted. */
  public void release() {
    try {
      clusters().stream()
          .collect(groupingBy(cluster -> cluster.getMetadata().getNamespace()))
          .forEach((namespace, clusters) -> {
            if (isDying(namespace)) {
              clusters.forEach(this::release);
            }
          });
    } catch (KubernetesClientException e) {
      LOG.debug(
          "cannot release the RaftClusters of namespaces that are being deleted: {}",
          e.getMessage());
    }
  }

  private List<RaftCluster> clusters() {
    var clusters = client.resources(RaftCluster.class);
    Stream<RaftCluster> all =
        watched.isEmpty()
            ? Pages.of(clusters.inAnyNamespace())
            : watched.stream().flatMap(namespace -> Pages.of(clusters.inNamespace(namespace)));
    var found = new ArrayList<RaftCluster>();
    all.forEach(cluster -> {
      Trimming.trim(cluster);
      found.add(cluster);
    });
    return found;
  }

  /** Detects a terminating namespace by a dry-run create, which the API server rejects there. */
  private boolean isDying(String namespace) {
    try {
      var _ =
          client
              .resource(
                  new EventBuilder()
                      .withNewMetadata()
                      .withGenerateName("namespace-")
                      .withNamespace(namespace)
                      .endMetadata()
                      .withNewInvolvedObject()
                      .withNamespace(namespace)
                      .endInvolvedObject()
                      .build())
              .dryRun()
              .create();
      return false;
    } catch (KubernetesClientException e) {
      return String.valueOf(e.getMessage()).contains("because it is being terminated");
    }
  }

  private void release(RaftCluster cluster) {
    List<String> others =
        cluster.getMetadata().getFinalizers().stream().filter(it -> !it.equals(finalizer)).toList();
    String patch =
        client
            .getKubernetesSerialization()
            .asJson(Map.of("metadata", Map.of("finalizers", others)));
    try {
      client.resource(cluster).patch(MERGE, patch);
    } catch (KubernetesClientException e) {
      LOG.warn(
          "{}/{} may keep its finalizer, and so its namespace: {}",
          cluster.getMetadata().getNamespace(),
          cluster.getMetadata().getName(),
          e.getMessage());
      return;
    }
    LOG.info(
        "{}/{} is being deleted with its namespace",
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName());
  }
}
