package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.model.ToolVerdict;

/**
 * The life of one cluster, in chapters. In each, others edit its objects and its specification, and
 * calls of the operator fail; then they leave it alone, and it becomes what was asked for, or says
 * what keeps it from that.
 */
public final class Story {

  private static final int PATIENCE = 90;

  /** What one or two voters are told of which a disk was deleted. */
  private static final String SCALE_FIRST = "scale to 3 first";

  private static final WriteOptions USER = WriteOptions.by("user");

  private final EditedCluster cluster;
  private final SplittableRandom random;
  private final OtherWriters otherWriters;
  private final List<String> told = new ArrayList<>();
  private int replicas = 3;
  private boolean moving;
  private int gibibytes = 1;

  public Story(EditedCluster cluster, long seed) {
    this.cluster = cluster;
    this.random = new SplittableRandom(seed);
    this.otherWriters = new OtherWriters(cluster.api, cluster.members, random);
  }

  /** A user applies the manifest, and the cluster is bootstrapped. */
  public void begin() throws InterruptedException {
    ObjectNode resource =
        Json.object().put("apiVersion", "storage.sys/v1").put("kind", "RaftCluster");
    resource.putObject("metadata").put("name", "demo").put("namespace", "default");
    ObjectNode spec =
        resource
            .putObject("spec")
            .put("access", "open")
            .put("replicas", replicas)
            .put("image", Machine.IMAGE)
            .put("storageSize", "1Gi");
    spec.putObject("reconfig").put("rateLimit", "1000/s").put("cooldownSeconds", 0);
    cluster.api.create(cluster.clusters, "default", resource, USER);
    cluster.alignClock();
    settle();
  }

  /**
   * Plays one chapter.
   *
   * @throws Broken when the cluster neither becomes what it should be nor says why
   */
  public void chapter() throws InterruptedException {
    told.clear();
    int steps = 1 + random.nextInt(4);
    for (int i = 0; i < steps; i++) {
      switch (random.nextInt(6)) {
        case 0 -> {
          replicas = 1 + random.nextInt(5);
          gibibytes += random.nextInt(8) == 0 ? 1 : 0;
          specify();
        }
        case 1 -> {
          told.add("calls fail");
          cluster.incidents.begin(random);
        }
        default -> otherWriters.touch().ifPresent(told::add);
      }
      int passes = random.nextInt(4);
      for (int pass = 0; pass < passes; pass++) {
        cluster.pass();
      }
    }
    cluster.incidents.end();
    settle();
  }

  /** Plays a chapter at a random point of a move to another storage class. */
  public void chapterDuringMove() throws InterruptedException {
    moving = true;
    cluster.members.store(1 << 20);
    specify();
    for (int left = random.nextInt(40); left > 0; left--) {
      cluster.pass();
    }
    chapter();
  }

  private void specify() {
    ObjectNode label = Json.object().put("team", "t" + random.nextInt(3));
    told.add("%d replicas of %d GiB, labels %s".formatted(replicas, gibibytes, label));
    cluster.api.modify(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          Json.child(object, "spec")
              .put("replicas", replicas)
              .put("storageSize", gibibytes + "Gi")
              .set("labels", label);
          if (moving) {
            Json.child(object, "spec").put("storageClassName", "fast").put("replaceVolumes", true);
          }
          // Labels restart nothing, and some changes are to include a rolling update.
          Json.child(object, "spec", "podAnnotations").put("restarted", "r" + replicas % 2);
          return object;
        },
        USER);
  }

  private void settle() throws InterruptedException {
    Optional<String> wrong = Optional.empty();
    // A move takes a membership change for each voter.
    for (int pass = 0; pass < (moving ? 2 * PATIENCE : PATIENCE); pass++) {
      cluster.pass();
      wrong = wrong();
      if (wrong.isEmpty()) {
        return;
      }
    }
    if (!isTold()) {
      var broken =
          new Broken(
              "ConvergesOrSaysWhy",
              "%s, after: %s; obstacles %s; the status says %s; %s"
                  .formatted(
                      wrong.orElseThrow(),
                      String.join("; ", told),
                      cluster.obstacles(),
                      conditions(),
                      cluster.members));
      cluster.failure().ifPresent(broken::initCause);
      throw broken;
    }
    mend();
  }

  /** Whether the status names what really keeps the cluster from being as it was asked for. */
  private boolean isTold() {
    String text = conditions();
    return cluster.obstacles().stream().anyMatch(text::contains)
        || (replicas < 3 && text.contains(SCALE_FIRST) && (moving || cluster.hasDeletedClaim()));
  }

  private String conditions() {
    return Json.at(cluster.resource().orElseThrow(), "status", "conditions").toString();
  }

  /** A person does what the status asks for. */
  private void mend() throws InterruptedException {
    cluster.mendPods();
    if (conditions().contains(SCALE_FIRST)) {
      replicas = 3;
      specify();
    }
    for (int pass = 0; pass < PATIENCE; pass++) {
      cluster.pass();
      if (wrong().isEmpty()) {
        return;
      }
    }
    throw new Broken(
        "RecoversOnceMended",
        "%s, after: %s; the status says %s"
            .formatted(wrong().orElse(""), String.join("; ", told), conditions()));
  }

  /** The first thing that is not as it should be. */
  private Optional<String> wrong() {
    JsonNode resource = cluster.resource().orElseThrow();
    JsonNode status = resource.path("status");
    List<String> wanted = IntStream.range(0, replicas).mapToObj(i -> "demo-" + i).toList();
    if (!cluster.members.voters().equals(wanted)) {
      return Optional.of("voters are " + cluster.members.voters());
    }
    if (!Json.text(status, "phase").equals("Ready")
        || status.path("observedGeneration").asLong() != Meta.generation(resource)) {
      return Optional.of("the phase is " + Json.text(status, "phase"));
    }
    if (cluster.verdict() != ToolVerdict.CURRENT) {
      return Optional.of("a tool would still wait");
    }
    return new Fitness(cluster.api).fault(replicas, gibibytes);
  }
}
