package sys.storage.raftcluster.operator.pass.plan;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.pass.report.ReportInputs;
import sys.storage.raftcluster.operator.pass.report.StatusReport;

/** A {@link Scene} with healing and local volumes, on four nodes. Zone 1 has the nodes 1 and 4. */
final class PlacedScene {

  static final int DELAY = 600;

  private final Scene scene;
  private final Map<String, KubernetesNode> nodes = new HashMap<>();
  private final Map<String, Instant> pending = new HashMap<>();
  private final Map<String, Instant> deletedAt = new HashMap<>();
  private final int[] places;
  private Optional<Duration> healAfter = Optional.of(Duration.ofSeconds(DELAY));
  private Optional<String> recorded = Optional.empty();
  private boolean readable = true;
  private boolean local = true;

  /**
   * @param places the number of each ordinal's node
   */
  PlacedScene(Scene scene, int... places) {
    this.scene = scene;
    this.places = places.clone();
    IntStream.rangeClosed(1, 4).forEach(node -> ready(node, DELAY));
  }

  PlacedScene ready(int node, int seconds) {
    return node(node, true, seconds, false);
  }

  PlacedScene down(int node, int seconds) {
    return node(node, false, seconds, false);
  }

  PlacedScene cordoned(int node) {
    return node(node, true, DELAY, true);
  }

  private PlacedScene node(int node, boolean ready, int seconds, boolean cordoned) {
    nodes.put(
        "node-" + node,
        new KubernetesNode(
            "node-" + node,
            Optional.of("zone-" + ((node - 1) % 3 + 1)),
            ready,
            Scene.NOW.minusSeconds(seconds),
            cordoned,
            true,
            ""));
    return this;
  }

  PlacedScene withoutZone(int... numbers) {
    for (int node : numbers) {
      nodes.put(
          "node-" + node,
          new KubernetesNode(
              "node-" + node, Optional.empty(), true, Instant.EPOCH, false, true, ""));
    }
    return this;
  }

  PlacedScene ofAnotherPlatform(int node) {
    nodes.computeIfPresent(
        "node-" + node,
        (name, it) ->
            new KubernetesNode(name, it.zone(), true, it.since(), false, true, "linux/arm64"));
    return this;
  }

  PlacedScene deleted(int node) {
    return deleted(node, 0);
  }

  PlacedScene deleted(int node, int seconds) {
    deletedAt.put("node-" + node, Scene.NOW.minusSeconds(seconds));
    nodes.remove("node-" + node);
    return this;
  }

  PlacedScene pending(int ordinal, int seconds) {
    pending.put("demo-" + ordinal, Scene.NOW.minusSeconds(seconds));
    return this;
  }

  PlacedScene onNetworkVolumes() {
    local = false;
    return this;
  }

  PlacedScene withoutHealing() {
    healAfter = Optional.empty();
    return this;
  }

  PlacedScene unreadable() {
    readable = false;
    return this;
  }

  PlacedScene recorded(String attempt) {
    recorded = Optional.of(attempt);
    return this;
  }

  /** Returns the first action that does not merely record a healing attempt. */
  Action plan() {
    if (next() instanceof Action.Annotate note && note.reason().text().equals("HealingBegins")) {
      recorded = note.value();
    }
    return next();
  }

  private Action next() {
    return Planner.plan(desired(), observation(), Scene.NOW);
  }

  RaftClusterStatus status() {
    var cluster = new RaftCluster();
    cluster.setSpec(Specs.replicas(places.length));
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setNamespace("default");
    cluster.getMetadata().setGeneration(1L);
    return StatusReport.of(
        new ReportInputs(
            cluster,
            desired(),
            observation(),
            next(),
            new Outcome.Pending(),
            Scene.CLUSTER,
            Scene.NOW));
  }

  /** Returns the condition as "status reason: message". */
  String condition(String type) {
    return status().conditions().stream()
        .filter(it -> it.getType().equals(type))
        .map(it -> "%s %s: %s".formatted(it.getStatus(), it.getReason(), it.getMessage()))
        .findFirst()
        .orElseThrow();
  }

  private DesiredState desired() {
    DesiredState it = scene.desired();
    var requests =
        new AnnotationRequests(
            it.requests().replaceMember(),
            it.requests().forceNewCluster(),
            recorded,
            it.requests().formerDisks(),
            it.requests().servingMember(),
            Optional.empty());
    return new DesiredState(
        it.names(),
        it.replicas(),
        it.safetyMode(),
        it.maxParallel(),
        it.startInterval(),
        it.storageBytes(),
        it.paused(),
        it.retainStorage(),
        it.restores(),
        requests,
        0,
        false,
        DesiredVolumes.ANY,
        healAfter,
        it.cooldown());
  }

  Observation observation() {
    Observation it = scene.observation();
    var pods = new TreeMap<>(it.pods());
    var podNodes = new HashMap<String, String>();
    var volumes = new HashMap<String, ObservedVolume>();
    for (int i = 0; i < places.length; i++) {
      String node = "node-" + places[i];
      String pod = "demo-" + i;
      if (pending.containsKey(pod)) {
        pods.put(
            i,
            new ObservedPod(
                pod,
                i,
                "pod-uid-" + i,
                Optional.empty(),
                Readiness.DOWN,
                false,
                false,
                Optional.empty()));
      } else {
        podNodes.put(pod, node);
      }
      volumes.put(
          "claim-uid-" + i,
          new ObservedVolume(
              "volume-" + i,
              local ? Sets.intersection(Set.of(node), nodes.keySet()) : nodes.keySet(),
              local,
              local ? node : "",
              Optional.ofNullable(deletedAt.get(node))));
    }
    return new Observation(
        it.recorded(),
        it.workload(),
        pods,
        it.claims(),
        it.nodes(),
        it.leader(),
        List.of(),
        readable
            ? new ObservedTopology(Optional.empty(), nodes, podNodes, pending, volumes)
            : ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }
}
