package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/** Brings back the pods of members after a user has scaled the StatefulSet down by hand. */
final class MissingPods {

  private MissingPods() {}

  /**
   * Returns the action that brings the pods back. Without a leader, the latest configuration that
   * any node reports determines the members. If no node answers, each claim of a member listed in
   * the status gets a pod. If the status lists no members, every claim gets one.
   */
  static Optional<Action> restore(DesiredState desired, Observation seen) {
    if (desired.replicas() == 0
        && (Hibernation.hasBegun(desired, seen) || !Hibernation.isJoint(seen))) {
      return Optional.empty();
    }
    int needed =
        seen.leaderOrLatest()
            .map(
                status -> MemberPodLifecycle.inUse(desired, status.configuration().configuration()))
            .orElseGet(() -> disks(desired, seen));
    return seen.workload()
        .replicas()
        .filter(replicas -> replicas < needed)
        .map(replicas -> new Action.Scale(replicas, needed));
  }

  /**
   * Returns how many replicas the StatefulSet needs so that each member's claim has a pod. Claims
   * that were retained from removed members do not count.
   */
  private static int disks(DesiredState desired, Observation seen) {
    Set<String> members = seen.recorded().members();
    return !seen.recorded().bootstrapped()
        ? 0
        : seen.claims().keySet().stream()
            .filter(ordinal -> members.isEmpty() || members.contains(desired.names().pod(ordinal)))
            .mapToInt(ordinal -> ordinal + 1)
            .max()
            .orElse(0);
  }
}
