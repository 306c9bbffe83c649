package sys.storage.raftcluster.operator.model;

import java.util.List;
import java.util.Optional;

/** What happens to Kubernetes nodes and zones. */
final class NodeDisturbances {
  private final World world;
  private final FakeNodes nodes;
  private final Disturbances pods;

  NodeDisturbances(World world, Disturbances pods) {
    this.world = world;
    this.nodes = world.nodes;
    this.pods = pods;
  }

  void strike(Incident.OfNodes incident) {
    switch (incident) {
      case Incident.KillNode(int choice) -> kill(nodes.pick(choice));
      case Incident.KillZone(int choice) -> nodes.zoneOf(nodes.pick(choice)).forEach(this::kill);
      case Incident.HangKubelet(int choice) -> hang(nodes.pick(choice));
      case Incident.DrainNode(int choice) -> drain(nodes.pick(choice));
      case Incident.ReplaceNode(int choice) -> replace(nodes.pick(choice));
      case Incident.AddNode(int zone) -> nodes.add(zone);
      case Incident.LateReadiness(int ordinal, int steps) ->
          Optional.ofNullable(world.pods.get(ordinal)).ifPresent(pod -> delayReadiness(pod, steps));
      case Incident.NodesReadable(boolean readable) -> world.informers.showNodes(readable);
    }
  }

  /** Kills every node except that of the pod, and crashes the pod's neighbours. */
  void killAllBut(int ordinal) {
    Optional<FakeNode> spared =
        Optional.ofNullable(world.pods.get(ordinal)).flatMap(pod -> pod.node);
    nodes.all.stream().filter(node -> !spared.equals(Optional.of(node))).forEach(this::kill);
    world.pods.keySet().stream().filter(other -> other != ordinal).forEach(pods::crash);
  }

  private void hang(FakeNode node) {
    if (node.works()) {
      nodes.podsOn(node).forEach(pod -> delayReadiness(pod, 1));
      node.state = FakeNode.State.HUNG;
    }
  }

  private void kill(FakeNode node) {
    hang(node);
    node.state = FakeNode.State.DEAD;
    nodes.podsOn(node).forEach(pod -> pods.crash(pod.ordinal));
  }

  private void delayReadiness(FakePod pod, int steps) {
    pod.lastReadiness = world.isReady(pod);
    pod.reportsIn = steps;
    pod.seenUnavailable &= !world.isLive(world.claim(pod.ordinal).member);
  }

  private void drain(FakeNode node) {
    node.cordoned = true;
    nodes.podsOn(node).forEach(pod -> pods.evict(pod.ordinal));
  }

  /** Does nothing if a disk would be lost that the cluster cannot spare. */
  private void replace(FakeNode node) {
    List<FakeClaim> local =
        world.claims.values().stream()
            .filter(_ -> nodes.layout.volumes() == Layout.Volumes.LOCAL)
            .filter(claim -> claim.origin.equals(Optional.of(node)))
            .toList();
    if (!world.areSpare(local)
        || nodes.podsOn(node).stream().anyMatch(pod -> world.claim(pod.ordinal).terminating)) {
      return;
    }
    for (FakeClaim claim : local) {
      world.met(Rare.VOLUME_DESTROYED);
      claim.destroyed = true;
    }
    nodes.podsOn(node).forEach(pod -> world.pods.remove(pod.ordinal));
    nodes.all.remove(node);
    nodes.add(node.zone);
    world.raft.tick();
  }
}
