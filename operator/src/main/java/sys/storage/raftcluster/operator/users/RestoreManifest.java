package sys.storage.raftcluster.operator.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.Labels;

/** Derives the manifest that {@code kubectl raft restore} shows from the old cluster. */
final class RestoreManifest {

  /** The plugin puts the new cluster's name in place of this word. */
  static final String NAME = "NEW-CLUSTER";

  private static final KubernetesSerialization TEXT = new KubernetesSerialization();
  private static final int USUAL_REPLICAS = 3;

  /**
   * What would share the old cluster's addresses, certificate or password, or follow its primary.
   */
  private static final List<String> NOT_COPIED =
      List.of("clientService", "auth", "replicaOf", "paused");

  private RestoreManifest() {}

  static String of(RaftCluster old) {
    String name = old.getMetadata().getName();
    ObjectNode spec = TEXT.convertValue(old.getSpec(), ObjectNode.class).remove(NOT_COPIED);
    Protection protection = Protection.of(old);
    spec.put(
        "access",
        protection.auth().asked() || protection.tls().clientCertificates() ? "closed" : "open");
    spec.remove("tls");
    if (protection.tls().asked()) {
      spec.putObject("tls")
          .put("selfSigned", true)
          .put("clientCertificates", protection.tls().clientCertificates());
    }
    if (old.getSpec().replicas() == 0) {
      spec.put("replicas", USUAL_REPLICAS);
    }
    for (JsonNode labels : spec.findValues("matchLabels")) {
      labels.properties().stream()
          .filter(it -> selectsCluster(it.getKey()) && it.getValue().asText().equals(name))
          .forEach(it -> it.setValue(TextNode.valueOf(NAME)));
    }
    for (JsonNode rule : spec.findParents("values")) {
      if (selectsCluster(rule.path("key").asText())
          && rule.get("values") instanceof ArrayNode values
          && values.valueStream().anyMatch(it -> it.asText().equals(name))) {
        values.add(NAME);
      }
    }
    spec.putObject("restoreFrom").put("cluster", name);
    dropEmpty(spec);
    ObjectNode manifest =
        spec.objectNode().put("apiVersion", old.getApiVersion()).put("kind", old.getKind());
    manifest
        .putObject("metadata")
        .put("name", NAME)
        .put("namespace", old.getMetadata().getNamespace());
    return TEXT.asYaml(manifest.set("spec", spec));
  }

  private static boolean selectsCluster(String label) {
    return label.equals(Labels.CLUSTER) || label.equals("app.kubernetes.io/instance");
  }

  /** Only at the top, because an empty selector further down has a meaning. */
  private static void dropEmpty(ObjectNode spec) {
    spec.properties()
        .removeIf(it ->
            it.getValue().isContainerNode()
                ? it.getValue().isEmpty()
                : it.getValue().asText().isEmpty());
  }
}
