package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import sys.storage.harness.kubernetes.api.Patch;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.workload.Labels;

/**
 * Keeps a manifest, and applies it at random moments as Helm 4 does: on the server, and without
 * force. An apply therefore fails if the operator has taken one of the manifest's fields.
 */
public final class SyncingUser {

  private static final int PATIENCE = 150;
  private static final int QUIET_PASSES = 3;
  private static final List<String> KINDS =
      List.of(
          "statefulsets",
          "services",
          "poddisruptionbudgets",
          "secrets",
          "pods",
          "persistentvolumeclaims");

  private final EditedCluster cluster;
  private final SplittableRandom random;
  private final ObjectNode manifest =
      Json.object().put("apiVersion", "storage.sys/v1").put("kind", "RaftCluster");
  private final Map<String, Set<String>> uids = new TreeMap<>();

  public SyncingUser(EditedCluster cluster, long seed) {
    this.cluster = cluster;
    this.random = new SplittableRandom(seed);
    manifest.putObject("metadata").put("name", "demo").put("namespace", "default");
  }

  /**
   * Replaces the spec, for a cluster of three.
   *
   * @param fields as JSON with single quotes
   */
  public SyncingUser specifies(String fields) {
    ObjectNode spec =
        manifest
            .putObject("spec")
            .put("access", "open")
            .put("replicas", 3)
            .put("image", Machine.IMAGE);
    spec.putObject("reconfig").put("rateLimit", "1000/s").put("cooldownSeconds", 0);
    spec.setAll((ObjectNode) Json.parse(fields.replace('\'', '"')));
    sync();
    return this;
  }

  /** Puts a command into the manifest. */
  public SyncingUser commands(String annotation, String value) {
    Json.child(manifest, "metadata", "annotations").put(annotation, value);
    sync();
    return this;
  }

  private void sync() {
    cluster.api.patch(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        new Patch(Patch.Kind.APPLY, manifest.deepCopy()),
        WriteOptions.by("helm"));
  }

  /** Lets the operator work until the condition holds. */
  public void waitsUntil(BooleanSupplier condition) throws InterruptedException {
    for (int pass = 0; !condition.getAsBoolean(); pass++) {
      if (pass == PATIENCE) {
        throw new Broken("SyncsChangeNoOutcome", "the work does not end: " + cluster.resource());
      }
      if (random.nextInt(3) == 0) {
        sync();
      }
      cluster.pass();
      objects()
          .forEach(
              it -> uids.computeIfAbsent(Meta.name(it), _ -> new TreeSet<>()).add(Meta.uid(it)));
    }
  }

  /** Lets the operator work until three members vote, and no object changes any more. */
  public void waits() throws InterruptedException {
    var states = new ArrayList<Object>();
    waitsUntil(() -> {
      states.add(
          List.of(
              objects().stream().map(Meta::resourceVersion).toList(), cluster.members.toString()));
      String progress = new HastyUser(cluster).reads("Progressing");
      return cluster.members.voters().size() == 3
          && progress.startsWith("False")
          && !progress.contains("Deferred")
          && Collections.frequency(states, states.getLast()) > QUIET_PASSES;
    });
  }

  /** The objects that make up the cluster. */
  public List<ObjectNode> objects() {
    return KINDS.stream()
        .map(kind -> cluster.api.list(cluster.api.type(kind), Optional.of("default"), _ -> true))
        .flatMap(list -> list.documents().stream())
        .filter(it -> Meta.labels(it).containsKey(Labels.CLUSTER))
        .toList();
  }

  /** How many objects have had each of the names that begin with the prefix and end with 0 to 2. */
  public List<Integer> lives(String prefix) {
    return IntStream.range(0, 3)
        .mapToObj(i -> uids.getOrDefault(prefix + i, Set.of()).size())
        .toList();
  }
}
