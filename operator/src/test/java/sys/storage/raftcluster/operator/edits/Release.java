package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.raftcluster.operator.model.ToolVerdict;

/** A tool such as Helm, which changes the spec and waits for the result. */
public final class Release {
  private static final int PATIENCE = 300;
  private static final WriteOptions TOOL = WriteOptions.by("helm");

  private final EditedCluster cluster;
  private final Set<String> shown = new LinkedHashSet<>();

  /** Creates the resource. */
  public Release(EditedCluster cluster, int replicas) {
    this.cluster = cluster;
    ObjectNode resource =
        Json.object().put("apiVersion", "storage.sys/v1").put("kind", "RaftCluster");
    resource.putObject("metadata").put("name", "demo").put("namespace", "default");
    ObjectNode spec =
        resource
            .putObject("spec")
            .put("access", "open")
            .put("replicas", replicas)
            .put("image", Machine.IMAGE);
    spec.putObject("reconfig").put("rateLimit", "1000/s").put("cooldownSeconds", 0);
    cluster.api.create(cluster.clusters, "default", resource, TOOL);
    cluster.alignClock();
  }

  public Release upgrade(Consumer<ObjectNode> spec) {
    shown.clear();
    cluster.api.modify(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          spec.accept(Json.child(object, "spec"));
          return object;
        },
        TOOL);
    return this;
  }

  public Release restoreImage() {
    return upgrade(spec -> spec.put("image", Machine.IMAGE));
  }

  public ToolVerdict await() throws InterruptedException {
    return await(PATIENCE);
  }

  /** Waits for at most so many passes. */
  public ToolVerdict await(int passes) throws InterruptedException {
    for (int i = 0; i < passes && cluster.verdict() == ToolVerdict.IN_PROGRESS; i++) {
      cluster.pass();
      for (JsonNode it : cluster.resource().orElseThrow().at("/status/conditions")) {
        shown.add(
            "%s=%s %s"
                .formatted(
                    Json.text(it, "type"), Json.text(it, "status"), Json.text(it, "reason")));
      }
    }
    return cluster.verdict();
  }

  /** The conditions since the last upgrade, such as {@code Ready=False QuorumLost}. */
  public Set<String> shown() {
    return shown;
  }

  /** Deletes the operator's CA, so that the operator introduces a new one. */
  public void replaceAuthority() throws InterruptedException {
    cluster.api.delete(
        cluster.api.type("secrets"), "default", "demo-raft-authority", DeleteOptions.PLAIN);
    for (int i = 0; i < PATIENCE && cluster.verdict() == ToolVerdict.CURRENT; i++) {
      cluster.pass();
    }
  }

  /** The reasons of all events so far. */
  public List<String> events() {
    return cluster
        .api
        .list(cluster.api.type("events"), Optional.of("default"), _ -> true)
        .documents()
        .stream()
        .map(it -> Json.text(it, "reason"))
        .toList();
  }
}
