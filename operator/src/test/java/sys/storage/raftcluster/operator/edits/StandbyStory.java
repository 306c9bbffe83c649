package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.StandbyModel;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** A cluster that is created as a standby, before its Secret exists. */
public final class StandbyStory {

  private static final int PATIENCE = 100;
  private static final WriteOptions USER = WriteOptions.by("user");

  private final EditedCluster cluster;

  public StandbyStory(EditedCluster cluster) {
    this.cluster = cluster;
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
    spec.putObject("replicaOf").put("secretName", "eu").putArray("endpoints").add("http://eu:8080");
    cluster.api.create(cluster.clusters, "default", resource, USER);
    cluster.alignClock();
  }

  public void createSecret(String password) {
    ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", "eu").put("namespace", "default");
    secret
        .putObject("data")
        .put("username", SecretTexts.encode("root"))
        .put("password", SecretTexts.encode(password));
    cluster.api.create(cluster.api.type("secrets"), "default", secret, USER);
  }

  public void changeSpec(Consumer<ObjectNode> change) {
    cluster.api.modify(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          change.accept(Json.child(object, "spec"));
          return object;
        },
        USER);
  }

  public void delete() {
    cluster.api.delete(cluster.clusters, "default", "demo", DeleteOptions.PLAIN);
    // The API server takes the time of the deletion from the real clock.
    cluster.resetClock();
  }

  public boolean exists() {
    return cluster.resource().isPresent();
  }

  /** Makes passes until a condition has this reason. */
  public void await(String reason) throws InterruptedException {
    for (int pass = 0; pass < PATIENCE; pass++) {
      cluster.pass();
      if (resource().toString().contains("\"reason\":\"" + reason + "\"")) {
        return;
      }
    }
    throw new AssertionError(
        "no condition has the reason " + reason + ": " + resource().get("status"));
  }

  public void passes(int count) throws InterruptedException {
    for (int pass = 0; pass < count; pass++) {
      cluster.pass();
    }
  }

  public StandbyModel standby() {
    return cluster.members.standby();
  }

  public List<String> voters() {
    return cluster.members.voters();
  }

  public String version() {
    return String.valueOf(Meta.resourceVersion(resource()));
  }

  /** The resource and all events, as text. */
  public String published() {
    return cluster.resource().map(ObjectNode::toString).orElse("")
        + cluster
            .api
            .list(cluster.api.type("events"), Optional.of("default"), _ -> true)
            .documents();
  }

  private ObjectNode resource() {
    return cluster.resource().orElseThrow();
  }
}
