package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.IntStream;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.raftcluster.operator.model.Broken;

/** Whenever a tool would end its wait with success, the spec must be in effect on every member. */
final class WaitingTool {
  private WaitingTool() {}

  static void check(EditedCluster cluster) {
    JsonNode spec = cluster.resource().orElseThrow().path("spec");
    List<String> wanted =
        IntStream.range(0, spec.path("replicas").asInt()).mapToObj(i -> "demo-" + i).toList();
    if (wanted.isEmpty()) {
      require(find(cluster, "pods", "demo-0").isEmpty(), "a pod still exists");
      return;
    }
    require(cluster.members.voters().equals(wanted), "the voters are " + cluster.members.voters());
    require(
        spec.has("tls") ? cluster.files.areAllRequired() : cluster.files.areAllPlain(),
        "a member has another TLS mode");
    for (String name : wanted) {
      require(cluster.members.serves(wanted.indexOf(name)), name + " does not serve");
      require(
          Json.stream(find(cluster, "pods", name).at("/spec/containers"))
              .anyMatch(it -> runs(it, spec)),
          name + " has another image or environment");
      JsonNode claim = find(cluster, "persistentvolumeclaims", "data-" + name);
      String storageClass = spec.path("storageClassName").asText("");
      require(
          storageClass.isEmpty()
              || storageClass.equals(claim.at("/spec/storageClassName").asText()),
          name + " has another storage class");
      require(
          bytes(claim.at("/status/capacity/storage")) >= bytes(spec.path("storageSize")),
          name + " has a smaller volume");
    }
  }

  private static boolean runs(JsonNode container, JsonNode spec) {
    return container.path("image").equals(spec.path("image"))
        && Json.stream(spec.path("env"))
            .allMatch(Json.stream(container.path("env")).toList()::contains);
  }

  private static JsonNode find(EditedCluster cluster, String type, String name) {
    return cluster.api.find(cluster.api.type(type), "default", name).orElseGet(Json::object);
  }

  private static long bytes(JsonNode size) {
    return Quantity.parse(size.asText("0")).getNumericalAmount().longValue();
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Broken("CurrentMeansInEffect", otherwise);
    }
  }
}
