package sys.storage.raftcluster.operator.pass.plan;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.ObservedReplica;

/**
 * Manages the read replicas: members that receive the log and answer reads, but never vote. They
 * are permanent learners. Their names distinguish them from learners that will become voters, so
 * {@link NextVoters} never considers them.
 *
 * <p>A read replica stores only a copy of the data, on a volume that is deleted with its pod. A
 * read replica is therefore never repaired. If anything is wrong with its data, its pod is replaced
 * and starts with an empty disk.
 */
final class ReadReplicas {

  private ReadReplicas() {}

  /**
   * The next action for read replicas. Never an {@link Action.Hold}, because nothing waits for a
   * read replica.
   */
  static Optional<Action> next(Situation situation) {
    return situation.goesByLists()
        ? Optional.empty()
        : remove(situation)
            .or(() -> replace(situation))
            .or(() -> add(situation))
            .or(() -> abandon(situation));
  }

  /** Removes a read replica that is no longer wanted, or whose disk was deleted with its pod. */
  private static Optional<Action> remove(Situation situation) {
    return situation.configuration().learners().stream()
        .filter(situation::isReadReplica)
        .filter(member -> isSurplus(situation, member) || hasSuccessor(situation, member))
        .findFirst()
        .map(member -> new Action.RemoveLearner(situation.addressee(), member));
  }

  private static boolean isSurplus(Situation situation, MemberId member) {
    OptionalInt ordinal = situation.desired().names().readOrdinal(member.name());
    return ordinal.orElseThrow() >= situation.desired().readReplicas();
  }

  private static boolean hasSuccessor(Situation situation, MemberId member) {
    return situation.seen().readReplicas().stream()
        .flatMap(replica -> replica.node().asOptional().stream())
        .map(node -> node.member().id())
        .anyMatch(found -> found.name().equals(member.name()) && !found.equals(member));
  }

  /**
   * Deletes the pod of a read replica that was removed from the configuration, or that has the data
   * of an abandoned cluster. The next pod starts with an empty disk and can join again.
   */
  private static Optional<Action> replace(Situation situation) {
    return situation.seen().readReplicas().stream()
        .filter(replica -> !replica.pod().terminating())
        .filter(replica ->
            replica
                .node()
                .asOptional()
                .filter(node -> !node.state().equals(NodeStatus.BLANK))
                .filter(node -> !follows(situation, node))
                .isPresent())
        .findFirst()
        .map(replica ->
            MemberPodLifecycle.deletePod(
                replica.pod(), "its data does not belong to this cluster"));
  }

  /** Frees the name of a stranded pod. Its successor has another disk, and so is another member. */
  private static Optional<Action> abandon(Situation situation) {
    Map<String, String> stranded = situation.seen().topology().stranded();
    return situation.seen().readReplicas().stream()
        .map(ObservedReplica::pod)
        .flatMap(pod ->
            Stream.ofNullable(stranded.get(pod.uid()))
                .<Action>map(why -> new Action.ForceDeletePod(pod.name(), pod.uid(), why)))
        .findFirst();
  }

  private static boolean follows(Situation situation, NodeStatus node) {
    return situation.isActiveHere(node) && situation.configuration().contains(node.member().id());
  }

  private static Optional<Action> add(Situation situation) {
    return situation.seen().readReplicas().stream()
        .filter(replica -> replica.pod().ordinal() < situation.desired().readReplicas())
        .filter(replica -> !replica.pod().terminating())
        .flatMap(replica -> replica.node().asOptional().stream())
        .filter(node -> node.state().equals(NodeStatus.BLANK))
        .map(node -> node.member().id())
        // Skip a node that was already added: it keeps reporting that it has no data until the
        // leader first contacts it.
        .filter(member -> !situation.configuration().contains(member))
        .findFirst()
        .map(member -> new Action.AddReadReplica(situation.addressee(), member));
  }
}
