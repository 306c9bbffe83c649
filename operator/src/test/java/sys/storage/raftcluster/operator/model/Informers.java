package sys.storage.raftcluster.operator.model;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.pass.observe.ObservedRollout;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;
import sys.storage.raftcluster.operator.pass.observe.PrimarySecret;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * What the operator reads of the objects. Pods and the budget are as they are; a watch that is
 * stuck shows the rest as it was.
 */
final class Informers {

  private final World world;
  private Optional<FakePieces.Facts> staleFacts = Optional.empty();
  private Optional<SortedMap<Integer, ObservedClaim>> staleClaims = Optional.empty();
  private Map<String, VolumeRequest> staleRequests = Map.of();
  private boolean nodesReadable;

  Informers(World world) {
    this.world = world;
  }

  /** Grants or revokes the permission to read Nodes and volumes. */
  void showNodes(boolean readable) {
    nodesReadable = readable;
  }

  boolean showsNodes() {
    return nodesReadable;
  }

  void freezeWorkload() {
    staleFacts = Optional.of(world.pieces.facts());
  }

  void freezeClaims() {
    staleClaims = Optional.of(claims());
    staleRequests = world.storage.requests();
  }

  void catchUp() {
    staleFacts = Optional.empty();
    staleClaims = Optional.empty();
  }

  boolean showAnOlderWorkload() {
    return staleFacts.filter(shown -> !shown.equals(world.pieces.facts())).isPresent();
  }

  boolean showOlderClaims() {
    return staleClaims.filter(shown -> !shown.equals(claims())).isPresent();
  }

  KubernetesObjects objects() {
    return new KubernetesObjects(
            workload(),
            pods(),
            staleClaims.orElseGet(this::claims),
            Collections.emptySortedMap(),
            ObservedTopology.UNKNOWN,
            ObservedStorage.UNKNOWN)
        .with(
            world.storage.observed(
                staleClaims.isPresent() ? staleRequests : world.storage.requests()))
        .with(nodesReadable ? topology() : ObservedTopology.UNKNOWN);
  }

  private ObservedTopology topology() {
    var nodes = new HashMap<String, KubernetesNode>();
    for (FakeNode node : world.nodes.all) {
      nodes.put(
          node.name,
          new KubernetesNode(
              node.name, node.zone, node.ready, node.since, node.cordoned, true, ""));
    }
    var podNodes = new HashMap<String, String>();
    var unscheduled = new HashMap<String, Instant>();
    for (FakePod pod : world.pods.values()) {
      String name = world.names.pod(pod.ordinal);
      pod.node.ifPresentOrElse(
          node -> podNodes.put(name, node.name), () -> unscheduled.put(name, pod.created));
    }
    var volumes = new HashMap<String, ObservedVolume>();
    for (FakeClaim claim : world.claims.values()) {
      claim.origin.ifPresent(origin -> volumes.put(claim.uid, volume(claim, origin)));
    }
    return new ObservedTopology(Optional.empty(), nodes, podNodes, unscheduled, volumes);
  }

  private ObservedVolume volume(FakeClaim claim, FakeNode origin) {
    FakeNodes nodes = world.nodes;
    return new ObservedVolume(
        FakeClaim.volume(claim.uid),
        nodes.all.stream()
            .filter(node -> nodes.canMount(node, claim))
            .map(node -> node.name)
            .collect(Collectors.toSet()),
        nodes.layout.volumes() == Layout.Volumes.LOCAL,
        nodes.place(origin),
        Optional.empty());
  }

  private ObservedWorkload workload() {
    FakePieces.Facts facts = staleFacts.orElseGet(world.pieces::facts);
    Map<ManagedObject, String> wrong = new EnumMap<>(ManagedObject.class);
    for (ManagedObject managedObject : ManagedObject.values()) {
      if (!managedObject.isForReadReplicas() && !facts.versions().containsKey(managedObject)) {
        wrong.put(managedObject, "missing");
      }
    }
    if (world.pieces.budget().isPresent()) {
      wrong.remove(ManagedObject.DISRUPTION_BUDGET);
    }
    if (facts.appliedGeneration() != world.resource.generation()) {
      wrong.put(ManagedObject.STATEFUL_SET, "of an older generation");
    }
    Map<ManagedObject, String> versions = new EnumMap<>(ManagedObject.class);
    versions.putAll(facts.versions());
    versions.remove(ManagedObject.DISRUPTION_BUDGET);
    world
        .pieces
        .version(ManagedObject.DISRUPTION_BUDGET)
        .ifPresent(current -> versions.put(ManagedObject.DISRUPTION_BUDGET, current));
    RaftCluster cluster = world.resource.read();
    if (world.storage.templateIsOutdated(cluster)) {
      wrong.put(ManagedObject.STATEFUL_SET, "has another claim template");
    }
    Optional<Map<String, String>> narrowed = Labels.servingMember(cluster);
    // The operator bypasses its cache while the Service must exclude former members.
    FakePieces.Facts service = narrowed.isPresent() ? world.pieces.facts() : facts;
    versions.compute(ManagedObject.CLIENT_SERVICE, (key, _) -> service.versions().get(key));
    if (!service.clientSelector().equals(narrowed.orElseGet(() -> Labels.voters(cluster)))) {
      wrong.putIfAbsent(ManagedObject.CLIENT_SERVICE, "has another selector");
    }
    return new ObservedWorkload(
        facts.replicas(),
        world.pieces.budget(),
        Optional.empty(),
        versions,
        wrong,
        Map.of(),
        Map.of(),
        Map.of(),
        Collections.emptySortedSet(),
        AdminSecrets.NONE,
        ObservedTls.PLAIN,
        new ObservedPrimary(PrimarySecret.access(cluster, Optional.empty()), Map.of()),
        ObservedRollout.COMPLETE,
        Optional.empty());
  }

  private SortedMap<Integer, ObservedPod> pods() {
    var pods = new TreeMap<Integer, ObservedPod>();
    world.pods.forEach((ordinal, pod) -> pods.put(ordinal, observed(pod)));
    return pods;
  }

  private ObservedPod observed(FakePod pod) {

    String name = world.names.pod(pod.ordinal);
    return new ObservedPod(
        name,
        pod.ordinal,
        pod.uid,
        pod.node.map(_ -> name),
        readiness(pod, world.isReady(pod)),
        pod.terminating,
        pod.revision < world.revision(),
        pod.problem.map(text -> new PodProblem(PodProblem.Kind.NODE_FAILS, text)));
  }

  private static Readiness readiness(FakePod pod, boolean serves) {
    pod.hasServed |= serves;
    if (serves) {
      return Readiness.STEADY;
    }
    if (!pod.up) {
      return Readiness.DOWN;
    }
    return pod.hasServed ? Readiness.LOST : Readiness.STARTING;
  }

  private SortedMap<Integer, ObservedClaim> claims() {
    var claims = new TreeMap<Integer, ObservedClaim>();
    world.claims.forEach((ordinal, claim) ->
        claims.put(
            ordinal,
            new ObservedClaim(
                world.names.claim(ordinal),
                ordinal,
                claim.uid,
                claim.version(),
                claim.terminating,
                false,
                claim.bytes,
                false,
                claim.owned,
                claim.origin.isPresent(),
                claim.terminating
                    && world.pods.containsKey(ordinal)
                    && !world.pods.get(ordinal).terminating,
                false,
                false)));
    return claims;
  }
}
