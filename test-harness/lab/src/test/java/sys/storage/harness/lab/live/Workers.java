package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** The Kubernetes nodes that run pods: four in three zones. Tests are skipped on other clusters. */
final class Workers {
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final String OPERATOR_NAMESPACE = "raftcluster-system";

  private final KubernetesClient kubernetes;
  private final Machine machine = Machine.assumed();

  Workers(Laboratory laboratory) {
    this.kubernetes = laboratory.kubernetes();
    assumeTrue(
        zones().size() == 4 && Set.copyOf(zones().values()).size() == 3,
        "the test needs four Kubernetes nodes in three zones");
  }

  /** The zone of each node. */
  SortedMap<String, String> zones() {
    var zones = new TreeMap<String, String>();
    for (Node node : kubernetes.nodes().withLabel(ZONE).list().getItems()) {
      zones.put(node.getMetadata().getName(), node.getMetadata().getLabels().get(ZONE));
    }
    return zones;
  }

  List<String> all() {
    return List.copyOf(zones().keySet());
  }

  /** The nodes of the zones that have this many nodes. */
  List<String> inZonesOf(int size) {
    Map<String, String> zones = zones();
    return zones.keySet().stream()
        .filter(node -> Collections.frequency(zones.values(), zones.get(node)) == size)
        .toList();
  }

  List<String> allBut(String node) {
    return all().stream().filter(other -> !other.equals(node)).toList();
  }

  /** The node of the operator that holds the lease. */
  String ofActiveOperator() {
    String holder =
        kubernetes
            .leases()
            .inNamespace(OPERATOR_NAMESPACE)
            .list()
            .getItems()
            .getFirst()
            .getSpec()
            .getHolderIdentity();
    return kubernetes.pods().inNamespace(OPERATOR_NAMESPACE).list().getItems().stream()
        .filter(pod -> holder.startsWith(pod.getMetadata().getName()))
        .map(pod -> pod.getSpec().getNodeName())
        .findFirst()
        .orElseThrow();
  }

  void whileCordoned(List<String> nodes, Runnable work) {
    nodes.forEach(node -> Commands.run("kubectl", "cordon", node));
    try {
      work.run();
    } finally {
      nodes.forEach(node -> Commands.run("kubectl", "uncordon", node));
    }
  }

  /** The pods keep running, and a deleted pod stays terminating. */
  void whileKubeletHangs(String node, Runnable work) {
    machine.node("run", List.of(node, "pkill", "-STOP", "kubelet"));
    try {
      work.run();
    } finally {
      machine.node("run", List.of(node, "pkill", "-CONT", "kubelet"));
    }
  }

  /** Cuts the power. */
  void stop(List<String> nodes) {
    machine.node("stop", nodes);
  }

  void startAll() {
    machine.node("start", all());
  }

  void addBeside(String node) {
    machine.node(
        "add",
        List.of(
            "node-" + UUID.randomUUID().toString().substring(0, 6),
            Objects.requireNonNull(zones().get(node))));
  }

  void drain(String node) {
    Commands.Said said =
        Commands.attempt(
            Duration.ofMinutes(5),
            "kubectl",
            "drain",
            node,
            "--ignore-daemonsets",
            "--delete-emptydir-data");
    assertThat(said.exitCode()).as(said.output()).isZero();
  }

  /** Deletes a node with its local volumes. */
  void delete(String node) {
    machine.node("delete", List.of(node));
  }
}
