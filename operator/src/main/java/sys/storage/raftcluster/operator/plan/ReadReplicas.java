package sys.storage.raftcluster.operator.plan;

import java.util.Optional;
import java.util.OptionalInt;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Members that receive the log, answer reads and never vote. They are learners for good, and their
 * names keep them apart from those that are to become voters: {@link NextVoters} never sees them.
 *
 * <p>What one holds is a copy, on a volume that goes with its pod. So a replica is never repaired:
 * whatever is wrong with its data, its pod is replaced, and the next one begins with an empty disk.
 */
final class ReadReplicas {

  private ReadReplicas() {}

  /** What is to be done for them; never a hold: nothing waits for a read replica. */
  static Optional<Action> next(Situation situation) {
    return situation.goesByLists()
        ? Optional.empty()
        : remove(situation).or(() -> replace(situation)).or(() -> add(situation));
  }

  /** A learner that is not asked for any more, or whose disk has gone with its pod. */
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

  /** One that was removed, or that has the data of a cluster that was given up. */
  private static Optional<Action> replace(Situation situation) {
    return situation.seen().readReplicas().stream()
        .filter(replica -> !replica.pod().terminating())
        .filter(
            replica ->
                replica
                    .node()
                    .asOptional()
                    .filter(node -> !node.state().equals(NodeStatus.BLANK))
                    .filter(node -> !follows(situation, node))
                    .isPresent())
        .findFirst()
        .map(replica -> Pods.giveUp(replica.pod(), "its data does not belong to this cluster"));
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
        // A node hears of the log only after it was added.
        .filter(member -> !situation.configuration().contains(member))
        .findFirst()
        .map(member -> new Action.AddReadReplica(situation.addressee(), member));
  }
}
