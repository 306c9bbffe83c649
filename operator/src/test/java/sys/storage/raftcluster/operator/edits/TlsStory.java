package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.raftcluster.operator.model.Broken;

/** A cluster that is told to speak TLS, and not to, at any moment. */
public final class TlsStory {

  private static final int PATIENCE = 200;
  private static final WriteOptions USER = WriteOptions.by("user");

  private final EditedCluster cluster;
  private final SplittableRandom random;
  private boolean asked;

  public TlsStory(EditedCluster cluster, long seed) {
    this.cluster = cluster;
    this.random = new SplittableRandom(seed);
  }

  /** A cluster is bootstrapped. */
  public void begin(boolean withTls) throws InterruptedException {
    asked = withTls;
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
    if (withTls) {
      spec.putObject("tls").put("selfSigned", true);
    }
    cluster.api.create(cluster.clusters, "default", resource, USER);
    cluster.alignClock();
    settle();
  }

  /**
   * The user changes the wish, sometimes back before it has come true.
   *
   * @throws Broken when members cannot speak with each other, or the wish does not come true
   */
  public void chapter() throws InterruptedException {
    int wishes = 1 + random.nextInt(3);
    for (int wish = 0; wish < wishes; wish++) {
      ask(!asked);
      int passes = random.nextInt(60);
      for (int pass = 0; pass < passes; pass++) {
        pass();
      }
    }
    settle();
  }

  /**
   * Asks for TLS, and stops at the first pass that reports it as required.
   *
   * @return whether every member refuses plain text at that moment
   */
  public boolean refusesPlainTextOnceReported() throws InterruptedException {
    ask(true);
    for (int pass = 0; pass < PATIENCE && !conditions().contains("TlsRequired"); pass++) {
      pass();
    }
    return conditions().contains("TlsRequired") && cluster.files.areAllRequired();
  }

  private void ask(boolean wanted) {
    asked = wanted;
    cluster.api.modify(
        cluster.clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          ObjectNode spec = Json.child(object, "spec");
          spec.remove("tls");
          if (wanted) {
            spec.putObject("tls").put("selfSigned", true);
          }
          return object;
        },
        USER);
  }

  private void pass() throws InterruptedException {
    cluster.pass();
    if (cluster.files.cutMembersOff()) {
      throw new Broken(
          "MembersSpeakWithEachOther",
          "one takes TLS alone, and another has no certificate; " + conditions());
    }
  }

  private void settle() throws InterruptedException {
    BooleanSupplier done = asked ? this::speaksTls : this::speaksPlainText;
    for (int pass = 0; pass < PATIENCE; pass++) {
      pass();
      if (done.getAsBoolean()) {
        return;
      }
    }
    throw new Broken(
        "TheWishComesTrue", "TLS is %s; %s".formatted(asked ? "asked for" : "gone", conditions()));
  }

  private boolean speaksTls() {
    return cluster.files.areAllRequired()
        && isReady()
        && conditions().contains("\"reason\":\"TlsRequired\"");
  }

  private boolean speaksPlainText() {
    return cluster.files.areAllPlain()
        && isReady()
        && !conditions().contains("Encrypted")
        && secret("demo-raft-tls").isEmpty()
        && secret("demo-raft-authority").isEmpty();
  }

  private Optional<ObjectNode> secret(String name) {
    return cluster.api.find(cluster.api.type("secrets"), "default", name);
  }

  private boolean isReady() {
    return Json.text(cluster.resource().orElseThrow(), "status", "phase").equals("Ready")
        && conditions().contains("\"reason\":\"Settled\"");
  }

  private String conditions() {
    return Json.at(cluster.resource().orElseThrow(), "status", "conditions").toString();
  }
}
