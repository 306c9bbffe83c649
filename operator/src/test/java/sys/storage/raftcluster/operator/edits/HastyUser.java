package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.harness.kubernetes.api.Patch;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/** A person who asks for what cannot be, reads what the cluster says, and corrects it. */
public final class HastyUser {

  private static final WriteOptions USER = WriteOptions.by("user");

  private final EditedCluster cluster;

  public HastyUser(EditedCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Creates a cluster of three.
   *
   * @param fields of the spec, as JSON
   */
  public void create(String fields) {
    ObjectNode resource =
        Json.object().put("apiVersion", "storage.sys/v1").put("kind", "RaftCluster");
    resource.putObject("metadata").put("name", "demo").put("namespace", "default");
    ObjectNode spec =
        resource
            .putObject("spec")
            .put("access", "open")
            .put("replicas", 3)
            .put("image", Machine.IMAGE);
    spec.putObject("reconfig").put("rateLimit", "1000/s").put("cooldownSeconds", 0);
    spec.setAll((ObjectNode) Json.parse(fields));
    cluster.api.create(cluster.clusters, "default", resource, USER);
    cluster.alignClock();
  }

  /**
   * @param fields of the spec, as a merge patch
   */
  public void correct(String fields) {
    cluster.api.patch(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        new Patch(Patch.Kind.MERGE, Json.object().set("spec", Json.parse(fields))),
        USER);
  }

  /** Lets the operator work for so many passes of two seconds. */
  public void waits(int passes) throws InterruptedException {
    for (int pass = 0; pass < passes; pass++) {
      cluster.pass();
    }
  }

  /** A condition as {@code True Reason: message}; empty when there is none of that type. */
  public String reads(String type) {
    return Json.stream(Json.at(cluster.resource().orElseThrow(), "status", "conditions"))
        .filter(condition -> Json.text(condition, "type").equals(type))
        .map(condition ->
            "%s %s: %s"
                .formatted(
                    Json.text(condition, "status"),
                    Json.text(condition, "reason"),
                    Json.text(condition, "message")))
        .findFirst()
        .orElse("");
  }

  /** One field of the RaftCluster. */
  public String field(String pointer) {
    return cluster.resource().orElseThrow().at(pointer).asText();
  }

  /** One field of each object of a kind, by the object's name. */
  public SortedMap<String, String> lists(String plural, String pointer) {
    var values = new TreeMap<String, String>();
    cluster
        .api
        .list(cluster.api.type(plural), Optional.empty(), _ -> true)
        .documents()
        .forEach(object -> values.put(Meta.name(object), object.at(pointer).asText()));
    return values;
  }

  /** Messages of the Warning events about the cluster. */
  public List<String> warnings() {
    return cluster
        .api
        .list(cluster.api.type("events"), Optional.of("default"), _ -> true)
        .documents()
        .stream()
        .filter(event -> Json.text(event, "involvedObject", "kind").equals("RaftCluster"))
        .filter(event -> Json.text(event, "type").equals("Warning"))
        .map(event -> Json.text(event, "reason") + ": " + Json.text(event, "message"))
        .toList();
  }
}
