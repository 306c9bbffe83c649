package sys.storage.raftcluster.operator.model;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.observe.ObservedClaim;
import sys.storage.raftcluster.operator.observe.ObservedPod;
import sys.storage.raftcluster.operator.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.observe.ObservedTls;
import sys.storage.raftcluster.operator.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.observe.PodProblem;
import sys.storage.raftcluster.operator.observe.PrimarySecret;
import sys.storage.raftcluster.operator.observe.Readiness;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * What the operator reads of the objects. Pods and the budget are as they are; a watch that is
 * stuck shows the rest as it was.
 */
final class Informers {

  private final World world;
  private Optional<FakePieces.Facts> staleFacts = Optional.empty();
  private Optional<SortedMap<Integer, ObservedClaim>> staleClaims = Optional.empty();

  Informers(World world) {
    this.world = world;
  }

  void freezeWorkload() {
    staleFacts = Optional.of(world.pieces.facts());
  }

  void freezeClaims() {
    staleClaims = Optional.of(claims());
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
    return new KubernetesObjects(workload(), pods(), staleClaims.orElseGet(this::claims));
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
        new ObservedPrimary(
            PrimarySecret.access(world.resource.read(), Optional.empty()), Map.of()));
  }

  SortedMap<Integer, ObservedPod> pods() {
    var pods = new TreeMap<Integer, ObservedPod>();
    world.pods.forEach((ordinal, pod) -> pods.put(ordinal, observed(pod)));
    return pods;
  }

  private ObservedPod observed(FakePod pod) {
    MemberId member = world.claim(pod.ordinal).member;
    String name = world.names.pod(pod.ordinal);
    return new ObservedPod(
        name,
        pod.ordinal,
        pod.uid,
        Optional.of(name),
        readiness(pod, world.isServing(member)),
        false,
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
    world.claims.forEach(
        (ordinal, claim) ->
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
                    true,
                    claim.terminating && world.pods.containsKey(ordinal),
                    false,
                    false)));
    return claims;
  }
}
