package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Broken;

/** A user updates a cluster whose pods have 1Gi. The operator restarts before each change. */
public final class UpdateStory {

  public static final String GOOD_IMAGE = "image: " + Machine.IMAGE;

  private static final int PATIENCE = 150;
  private static final WriteOptions USER = WriteOptions.by("user");

  private final EditedCluster cluster;
  private int outages;

  public UpdateStory(EditedCluster cluster, int replicas) throws InterruptedException {
    this.cluster = cluster;
    String resource =
        """
        apiVersion: storage.sys/v1
        kind: RaftCluster
        metadata: {name: demo, namespace: default}
        spec:
          access: open
          replicas: %d
          image: %s
          resources: {limits: {memory: 1Gi}}
          reconfig: {rateLimit: 1000/s, cooldownSeconds: 0}
        """
            .formatted(replicas, Machine.IMAGE);
    cluster.api.create(cluster.clusters, "default", BackupStore.yaml(resource), USER);
    cluster.alignClock();
    settle();
  }

  /** Sets these fields of the spec in one write. */
  public void apply(String... fields) {
    cluster.installOperator();
    cluster.api.modify(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          Json.child(object, "spec").setAll(BackupStore.yaml(String.join("\n", fields)));
          return object;
        },
        USER);
  }

  public void store(long mebibytes) {
    cluster.members.store(mebibytes << 20);
  }

  public void evict(String pod) {
    cluster.api.delete(cluster.api.type("pods"), "default", pod, DeleteOptions.PLAIN);
  }

  public void passes(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      List<String> voters = voters();
      List<String> needed =
          pods().stream().filter(it -> voters.contains(Meta.name(it))).map(Meta::uid).toList();
      cluster.pass();
      if (voters.size() <= 2 && !podUids().containsAll(needed)) {
        outages++;
      }
      if (cluster.files.cutMembersOff()) {
        throw new Broken("MembersSpeakWithEachOther", condition("Encrypted"));
      }
    }
  }

  /** Returns the number of passes that were needed. */
  public int until(BooleanSupplier done) throws InterruptedException {
    for (int count = 1; count <= PATIENCE; count++) {
      passes(1);
      if (done.getAsBoolean()) {
        return count;
      }
    }
    throw new Broken("TheWishComesTrue", condition("Progressing"));
  }

  public int settle() throws InterruptedException {
    return until(() -> condition("UpToDate").startsWith("True"));
  }

  /** How often a voter's pod was replaced while the quorum needed every voter. */
  public int outages() {
    return outages;
  }

  public List<String> voters() {
    return cluster.members.voters();
  }

  public List<String> podUids() {
    return pods().stream().map(Meta::uid).toList();
  }

  /** The memory limit of each pod, including the read replicas. */
  public List<String> limits() {
    return pods().stream()
        .map(pod -> Json.text(container(pod), "resources", "limits", "memory"))
        .toList();
  }

  public List<String> arguments() {
    return pods().stream().map(pod -> container(pod).path("args").toString()).toList();
  }

  public List<String> images() {
    return pods().stream().map(pod -> Json.text(container(pod), "image")).toList();
  }

  /** Returns the status, reason and message of a condition. */
  public String condition(String type) {
    return Json.stream(Json.at(cluster.resource().orElseThrow(), "status", "conditions"))
        .filter(it -> Json.text(it, "type").equals(type))
        .map(it ->
            String.join(
                " ", Json.text(it, "status"), Json.text(it, "reason"), Json.text(it, "message")))
        .findFirst()
        .orElse("");
  }

  private static JsonNode container(JsonNode pod) {
    return Json.at(pod, "spec", "containers").path(0);
  }

  private List<ObjectNode> pods() {
    return cluster
        .api
        .list(cluster.api.type("pods"), Optional.of("default"), _ -> true)
        .documents();
  }
}
