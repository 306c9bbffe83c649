package sys.storage.harness.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.cluster.VerifiedReach;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raftcluster.api.Protection;

/** The RaftClusters that a benchmark creates for itself. Thread-safe. */
final class OwnClusters {

  private final Laboratory laboratory;
  private final Path resource;
  private final NodeReach reach = new VerifiedReach();
  private final List<Cluster> created = new ArrayList<>();

  OwnClusters(Laboratory laboratory, Path resource) {
    this.laboratory = laboratory;
    this.resource = resource;
  }

  /**
   * Creates a cluster from the manifest, without waiting for its members. The caller closes the
   * result.
   *
   * @param edit changes the spec
   */
  synchronized Site create(String name, Consumer<ObjectNode> edit) {
    ObjectNode manifest =
        new ObjectMapper()
            .valueToTree(
                new KubernetesSerialization()
                    .unmarshal(laboratory.text(resource), GenericKubernetesResource.class));
    ObjectNode spec = manifest.withObjectProperty("spec").put("retainStorage", false);
    // The published figures are those of plain text without logins, unless a manifest asks for
    // more.
    spec.putIfAbsent("access", spec.textNode(Protection.OPEN));
    edit.accept(spec);
    var cluster = new Cluster(laboratory.kubernetes(), Bench.NAMESPACE, name);
    cluster.create(manifest.toString());
    // If the name was taken, the call above has failed, and that cluster is never deleted.
    created.add(cluster);
    return new Site(cluster, reach, laboratory.processes());
  }

  /** Returns when the clusters, their pods and their claims are gone. */
  synchronized void deleteAll() {
    created.forEach(Cluster::delete);
    for (Cluster cluster : created) {
      Await.until(
          "the deletion of " + cluster.name(),
          Bench.READY_WITHIN,
          () ->
              cluster.resource().isEmpty()
                  && cluster.pods().isEmpty()
                  && cluster.readReplicas().isEmpty()
                  && cluster.claims() == 0,
          () -> "see kubectl get raftclusters,pods,pvc -n " + cluster.namespace());
    }
    created.clear();
  }
}
