package sys.storage.raftcluster.operator.plan;

import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedPod;
import sys.storage.raftcluster.operator.observe.PodProblem;

/**
 * A backup that was restored in another namespace. Its nodes know that their disks are copies, and
 * take part in nothing: the originals may run. They are told to found a cluster of their own as the
 * last member of a lost majority is, by {@link Recovery}.
 */
public final class Copies {

  private Copies() {}

  /**
   * Says that the disks are copies and what a user can do; empty where they are none, or where one
   * of them has a new cluster already.
   */
  public static Optional<String> description(Desired desired, Observation seen) {
    if (seen.leader().asOptional().isPresent()) {
      return Optional.empty();
    }
    return latest(seen)
        .flatMap(
            node ->
                node.copy()
                    .map(
                        copy ->
                            ("the volumes are copies from Raft cluster %1$s in namespace %2$s, so"
                                    + " their members stay inactive. To turn the copies into an"
                                    + " independent cluster, run: kubectl annotate -n %3$s"
                                    + " raftcluster %4$s storage.sys/force-new-cluster=%5$s/%1$s")
                                .formatted(
                                    node.clusterId().map(UUID::toString).orElse("none"),
                                    copy.home(),
                                    copy.here(),
                                    desired.names().cluster(),
                                    node.member().name())));
  }

  static Optional<Action> hold(Desired desired, Observation seen) {
    return description(desired, seen).map(text -> Action.Hold.asBefore(Reason.COPIED_DATA, text));
  }

  /** The cluster of the originals, where every node that answers has a copy. */
  static Optional<UUID> clusterId(Observation seen) {
    return seen.answering().allMatch(Copies::isCopy)
        ? latest(seen).flatMap(NodeStatus::clusterId)
        : Optional.empty();
  }

  /**
   * Pods are restored word for word. Those of the other namespace's template give way to new ones
   * although their nodes answer: they are members of nothing here, and may look for their peers
   * there.
   */
  static Optional<Action> renewPods(Observation seen) {
    return seen.pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> seen.node(pod.ordinal()).filter(Copies::isCopy).isPresent() || isOf(pod))
        .findFirst()
        .map(pod -> Pods.restart(seen, pod, "it was restored from another namespace"));
  }

  private static boolean isOf(ObservedPod pod) {
    return pod.problem().filter(it -> it.kind() == PodProblem.Kind.MADE_ELSEWHERE).isPresent();
  }

  private static boolean isCopy(NodeStatus node) {
    return node.state().equals(NodeStatus.COPY);
  }

  /** The copy that holds most: what it lacks is lost. */
  private static Optional<NodeStatus> latest(Observation seen) {
    return seen.answering()
        .filter(Copies::isCopy)
        .filter(node -> node.configuration().configuration().isVoter(node.member().id()))
        .max(
            Comparator.comparingLong(NodeStatus::lastTerm)
                .thenComparingLong(NodeStatus::lastIndex)
                .thenComparing(node -> node.member().name(), Comparator.reverseOrder()));
  }
}
