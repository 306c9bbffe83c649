package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;

/**
 * A present or future member that cannot run where its pod or volume is.
 *
 * @param place the Kubernetes node or zone that is unavailable
 * @param since when the place became unavailable; empty if the volume is lost for good
 * @param cause a sentence for the user
 */
public record StrandedMember(
    String name, ObservedClaim claim, String place, Optional<Instant> since, String cause) {

  /** Returns the first stranded member. Voters come first, because they block all other healing. */
  public static Optional<StrandedMember> first(Situation situation) {
    ObservedTopology topology = situation.seen().topology();
    if (topology.unreadable().isPresent()) {
      return Optional.empty();
    }
    return situation.seen().claims().headMap(situation.desired().replicas()).values().stream()
        .flatMap(
            claim -> of(topology, situation.desired().names().pod(claim.ordinal()), claim).stream())
        .filter(member -> !member.runs(situation))
        .min(
            Comparator.comparing(member ->
                Situation.named(situation.configuration().voters(), member.name()).isEmpty()));
  }

  /** A member may outlive its kubelet or its Node object. */
  private boolean runs(Situation situation) {
    return situation.seen().node(claim.ordinal()).isPresent()
        || Situation.named(situation.live(), name).isPresent();
  }

  private static Optional<StrandedMember> of(
      ObservedTopology topology, String name, ObservedClaim claim) {
    if (claim.lost()) {
      return Optional.of(
          new StrandedMember(
              name, claim, "", Optional.empty(), "the volume of %s was deleted".formatted(name)));
    }
    return volumeOnDeletedNode(topology, name, claim)
        .or(() -> podOnUnreadyNode(topology, name, claim))
        .or(() -> volumeOutOfReach(topology, name, claim));
  }

  private static Optional<StrandedMember> volumeOnDeletedNode(
      ObservedTopology topology, String name, ObservedClaim claim) {
    return topology
        .volumeOf(claim)
        .filter(ObservedVolume::lacksHost)
        .map(volume ->
            new StrandedMember(
                name,
                claim,
                volume.place(),
                Optional.empty(),
                "the volume of %s was on the deleted Kubernetes node %s"
                    .formatted(name, volume.place())));
  }

  private static Optional<StrandedMember> podOnUnreadyNode(
      ObservedTopology topology, String name, ObservedClaim claim) {
    return topology
        .nodeOf(name)
        .filter(node -> !node.ready())
        .map(node ->
            new StrandedMember(
                name,
                claim,
                node.name(),
                Optional.of(node.since()),
                "%s is on the Kubernetes node %s, which is not ready"
                    .formatted(name, node.name())));
  }

  private static Optional<StrandedMember> volumeOutOfReach(
      ObservedTopology topology, String name, ObservedClaim claim) {
    Optional<Instant> since = Optional.ofNullable(topology.unscheduledSince().get(name));
    return topology
        .volumeOf(claim)
        .filter(volume -> since.isPresent() && !volume.place().isEmpty())
        .filter(volume ->
            topology.nodes().values().stream()
                .noneMatch(node -> node.acceptsMembers() && volume.nodes().contains(node.name())))
        .map(volume ->
            new StrandedMember(
                name,
                claim,
                volume.place(),
                since,
                "the volume of %s is tied to %s, where no Kubernetes node accepts its pod"
                    .formatted(name, volume.place())));
  }
}
