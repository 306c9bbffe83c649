package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Moves leadership out of a pod that is terminating, or whose Kubernetes node is cordoned or not
 * ready. If the kubelet hangs, such a leader gets no signal and never hands over by itself.
 *
 * <p>Restarts, replacements and scale-ins take precedence. They may have to hand over to a voter in
 * such a pod, and this rule would undo their transfer.
 */
final class LeaderEvacuation {
  private LeaderEvacuation() {}

  static Optional<Action> next(Situation situation) {
    return situation.staysInPlace(situation.leader().member().id())
        ? Optional.empty()
        : situation
            .transferTarget(
                situation.configuration().voters().stream()
                    .filter(voter -> canTakeOver(situation, voter))
                    .toList())
            .map(target -> new Action.TransferLeader(situation.addressee(), target, false, false));
  }

  /** The operator could change nothing under a leader that it cannot reach. */
  private static boolean canTakeOver(Situation situation, MemberId voter) {
    return situation.staysInPlace(voter)
        && situation.seen().answering().anyMatch(node -> node.member().id().equals(voter));
  }
}
