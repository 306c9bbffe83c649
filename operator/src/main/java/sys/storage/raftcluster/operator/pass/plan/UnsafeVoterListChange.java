package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/**
 * Changes the voters in the mode unsafe-early-vote, once the cluster has grown beyond its first
 * voter. The operator sends the list of desired voters to each reachable node separately. The mode
 * deliberately uses no log entry, no learner and no majority. The operator derives its progress
 * from the voters that each node reports.
 */
final class UnsafeVoterListChange {

  private UnsafeVoterListChange() {}

  /**
   * Returns the action that sends the new voters to one node that does not use them yet. If no such
   * node answers, waits for any missing pods. Returns empty when the change is complete.
   */
  static Optional<Action> next(Situation situation) {
    SortedSet<MemberId> next = NextVoters.of(situation);
    boolean begins = !next.equals(situation.configuration().voters());
    Optional<NodeStatus> node = lacking(situation, next);
    if (node.isEmpty()) {
      return NextVoters.missing(situation)
          .map(text -> Action.Hold.asBefore(HoldReason.WAITING_FOR_PODS, text));
    }
    boolean starts = begins && !isUnderWay(situation, next);
    var answering = situation.seen().answering().map(NodeStatus::member).map(Member::id).toList();
    Optional<Action> objection =
        starts
            ? ChangePreconditions.refused(situation, next, answering)
                .or(() -> ChangePreconditions.tooEarly(situation))
                .or(() -> ChangePreconditions.transferLeader(situation, next))
                .or(() -> ChangePreconditions.limitDisruption(situation, next))
            : Optional.empty();
    return objection.or(() ->
        Optional.of(
            new Action.UnsafePeers(
                addressee(situation, node.get()), next, starts && !situation.changeUnderWay())));
  }

  /**
   * Continues a change that has begun, even without a leader. This is necessary because the nodes
   * may be unable to elect a leader while they disagree about the voters. It is possible because
   * the operator sends the list to each remaining node directly.
   */
  static Optional<Action> goOnWithoutLeader(DesiredState desired, Observation seen, Instant now) {
    return seen.active()
        .max(
            Comparator.comparingLong((NodeStatus node) -> node.configuration().index())
                .thenComparingLong(node -> node.configuration().voters().size()))
        .map(latest -> new Situation(desired, seen, latest, now))
        .filter(Situation::goesByLists)
        .filter(situation -> isUnderWay(situation, NextVoters.of(situation)))
        .flatMap(UnsafeVoterListChange::next)
        .filter(action -> action instanceof Action.UnsafePeers);
  }

  /**
   * Returns the next node to receive the new voters. Nodes without data come first. The leader
   * comes last, because it may step down when it receives the list.
   */
  private static Optional<NodeStatus> lacking(Situation situation, SortedSet<MemberId> next) {
    return situation
        .seen()
        .answering()
        .filter(node -> lacks(situation, node, next))
        .min(Comparator.comparingInt(node -> rank(situation, node)));
  }

  private static boolean lacks(Situation situation, NodeStatus node, SortedSet<MemberId> next) {
    if (node.state().equals(NodeStatus.BLANK)) {
      return next.contains(node.member().id());
    }
    return situation.isActiveHere(node) && !goesBy(node, next);
  }

  private static boolean goesBy(NodeStatus node, SortedSet<MemberId> list) {
    var own = node.configuration().configuration();
    return own.voters().equals(list) && !own.isJoint();
  }

  private static int rank(Situation situation, NodeStatus node) {
    if (node.state().equals(NodeStatus.BLANK)) {
      return 0;
    }
    return node.member().equals(situation.leader().member()) ? 2 : 1;
  }

  /** Whether any node already uses the new voters. */
  private static boolean isUnderWay(Situation situation, SortedSet<MemberId> next) {
    return situation
        .seen()
        .answering()
        .anyMatch(node -> situation.isActiveHere(node) && goesBy(node, next));
  }

  private static Action.Addressee addressee(Situation situation, NodeStatus node) {
    MemberId id = node.member().id();
    return new Action.Addressee(
        id.name(),
        situation.seen().podOf(id).flatMap(ObservedPod::address).orElse(""),
        situation.clusterId(),
        node.configuration().index());
  }
}
