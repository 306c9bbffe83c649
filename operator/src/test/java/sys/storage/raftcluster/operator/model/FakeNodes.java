package sys.storage.raftcluster.operator.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The Kubernetes nodes, with the scheduler and the node lifecycle controller. */
final class FakeNodes {

  /** The steps of silence after which a Node and its pods are marked as not ready. */
  static final int NOT_READY_AFTER = 4;

  /** The steps of silence after which a Node's pods are deleted. */
  private static final int EVICTED_AFTER = 10;

  final List<FakeNode> all = new ArrayList<>();
  final Layout layout;
  private final World world;
  private int created;
  private int scheduled;

  FakeNodes(World world, Layout layout) {
    this.world = world;
    this.layout = layout;
    IntStream.range(0, layout.nodes()).forEach(this::add);
  }

  /** Adds a node to one of the zones. */
  void add(int choice) {
    add(layout.zones() == 0 ? Optional.empty() : Optional.of("zone-" + choice % layout.zones()));
  }

  void add(Optional<String> zone) {
    all.add(new FakeNode("node-" + created++, zone, world.now));
  }

  FakeNode pick(int choice) {
    return all.get(choice % all.size());
  }

  List<FakePod> podsOn(FakeNode node) {
    return world.pods.values().stream().filter(pod -> pod.node.equals(Optional.of(node))).toList();
  }

  void tick() {
    for (FakeNode node : all) {
      node.silentFor = node.works() ? 0 : node.silentFor + 1;
      boolean ready = node.silentFor < NOT_READY_AFTER;
      if (ready != node.ready) {
        node.ready = ready;
        node.since = world.now;
      }
      if (node.silentFor >= EVICTED_AFTER) {
        podsOn(node).stream()
            .filter(pod -> !world.claim(pod.ordinal).terminating)
            .forEach(world::delete);
      }
    }
  }

  /** Binds the pod to a node, if one fits. A new volume is created there. */
  void schedule(FakePod pod) {
    FakeClaim claim = world.claim(pod.ordinal);
    List<FakeNode> fitting =
        all.stream().filter(node -> node.ready && !node.cordoned && canMount(node, claim)).toList();
    if (fitting.isEmpty()) {
      return;
    }
    pod.node =
        layout.spreads()
            ? fitting.stream()
                .min(
                    Comparator.comparingInt(this::podsInZoneOf)
                        .thenComparingInt(node -> podsOn(node).size()))
            : Optional.of(fitting.get(scheduled++ / 2 % fitting.size()));
    claim.origin = claim.origin.or(() -> pod.node);
  }

  private int podsInZoneOf(FakeNode node) {
    return zoneOf(node).stream().mapToInt(other -> podsOn(other).size()).sum();
  }

  List<FakeNode> zoneOf(FakeNode node) {
    return all.stream().filter(other -> other.zone.equals(node.zone)).toList();
  }

  boolean canMount(FakeNode node, FakeClaim claim) {
    return claim.origin.map(origin -> place(origin).equals(place(node))).orElse(true);
  }

  /** The node or zone to which a volume is tied if it is created on this node; empty for none. */
  String place(FakeNode node) {
    return switch (layout.volumes()) {
      case ANYWHERE -> "";
      case ZONAL -> node.zone.orElse("");
      case LOCAL -> node.name;
    };
  }
}
