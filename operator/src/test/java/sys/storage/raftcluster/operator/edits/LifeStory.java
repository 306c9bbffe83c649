package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Broken;

/**
 * The operator is installed, removed and upgraded, its definition is deleted, and the cluster is
 * paused, put to sleep, deleted in each way and restored, in random order. The disks are always the
 * same ones.
 */
public final class LifeStory {

  private static final int PATIENCE = 150;
  private static final int MEMBERS = 3;
  private static final WriteOptions USER = WriteOptions.by("user");

  private final EditedCluster cluster;
  private final SplittableRandom random;
  private final List<String> told = new ArrayList<>();
  private Map<String, String> disks = Map.of();
  private boolean defined = true;

  public LifeStory(EditedCluster cluster, long seed) {
    this.cluster = cluster;
    this.random = new SplittableRandom(seed);
  }

  /** The cluster is bootstrapped. */
  public void begin() throws InterruptedException {
    create(false);
    cluster.alignClock();
    settle();
    disks = disks();
  }

  /**
   * Some steps, and then everything is installed and wanted again.
   *
   * @throws Broken when a disk is deleted, or the cluster does not come back over its disks
   */
  public void chapter() throws InterruptedException {
    told.clear();
    int steps = 1 + random.nextInt(6);
    for (int i = 0; i < steps; i++) {
      step();
      passes(random.nextInt(4));
    }
    cluster.installOperator();
    bringBack();
    settle();
  }

  private void step() {
    boolean there = cluster.resource().isPresent();
    switch (random.nextInt(8)) {
      case 0 -> {
        told.add("the operator is removed");
        cluster.removeOperator();
      }
      case 1 -> {
        told.add("the next operator is installed");
        cluster.installOperator();
      }
      case 2 -> {
        if (defined) {
          told.add("the definition is deleted");
          defined = false;
          cluster.deleteDefinition();
        }
      }
      case 3 -> {
        if (there) {
          boolean paused = random.nextBoolean();
          told.add("paused: " + paused);
          specify(spec -> spec.put("paused", paused));
        }
      }
      case 4 -> {
        if (there) {
          int replicas = random.nextBoolean() ? 0 : MEMBERS;
          told.add("replicas: " + replicas);
          specify(spec -> spec.put("replicas", replicas));
        }
      }
      default -> {
        if (there) {
          delete(List.of("Background", "Foreground", "Orphan").get(random.nextInt(3)));
        }
      }
    }
  }

  private void delete(String propagation) {
    told.add("the cluster is deleted, " + propagation);
    cluster.api.delete(
        cluster.clusters,
        "default",
        "demo",
        DeleteOptions.parse(Json.object(), Optional.of(propagation), Optional.empty(), false));
  }

  private interface Wish {
    void express(ObjectNode spec);
  }

  private void specify(Wish wish) {
    cluster.api.modify(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          wish.express(Json.child(object, "spec"));
          return object;
        },
        USER);
  }

  private void create(boolean retain) {
    ObjectNode resource =
        Json.object().put("apiVersion", "storage.sys/v1").put("kind", "RaftCluster");
    resource.putObject("metadata").put("name", "demo").put("namespace", "default");
    ObjectNode spec =
        resource
            .putObject("spec")
            .put("replicas", MEMBERS)
            .put("image", Machine.IMAGE)
            .put("retainStorage", retain);
    spec.putObject("reconfig").put("rateLimit", "1000/s").put("cooldownSeconds", 0);
    cluster.api.create(cluster.clusters, "default", resource, USER);
  }

  /** The user applies definition and cluster until both are there to stay. */
  private void bringBack() throws InterruptedException {
    for (int pass = 0; pass < PATIENCE; pass++) {
      Optional<ObjectNode> found = cluster.resource();
      if (found.isEmpty()) {
        cluster.installDefinition();
        defined = true;
        create(random.nextBoolean());
        return;
      }
      if (!Meta.isDeleting(found.get())) {
        specify(spec -> spec.put("paused", false).put("replicas", MEMBERS));
        return;
      }
      passes(1);
    }
    throw new Broken("TheDeletedGoes", "a deleted RaftCluster stays, after: " + told);
  }

  private void settle() throws InterruptedException {
    for (int pass = 0; pass < PATIENCE; pass++) {
      passes(1);
      if (isReady()) {
        return;
      }
    }
    var broken =
        new Broken(
            "ComesBackOverItsDisks",
            "after: %s; the resource is %s; %s"
                .formatted(told, cluster.resource(), cluster.members));
    cluster.failure().ifPresent(broken::initCause);
    throw broken;
  }

  private boolean isReady() {
    ObjectNode resource = cluster.resource().orElseThrow();
    return Json.text(resource, "status", "phase").equals("Ready")
        && resource.path("status").path("observedGeneration").asLong() == Meta.generation(resource)
        && cluster.members.voters().size() == MEMBERS;
  }

  private void passes(int count) throws InterruptedException {
    disksStay();
    for (int pass = 0; pass < count; pass++) {
      cluster.pass();
      disksStay();
    }
  }

  private void disksStay() {
    Map<String, String> now = disks();
    if (!now.entrySet().containsAll(disks.entrySet())) {
      throw new Broken("DisksStay", "%s became %s, after: %s".formatted(disks, now, told));
    }
  }

  /** The UID of each claim that nobody has deleted. */
  private Map<String, String> disks() {
    var found = new TreeMap<String, String>();
    cluster
        .api
        .list(
            cluster.api.type("persistentvolumeclaims"),
            Optional.of("default"),
            claim -> !Meta.isDeleting(claim))
        .documents()
        .forEach(claim -> found.put(Meta.name(claim), Meta.uid(claim)));
    return found;
  }
}
