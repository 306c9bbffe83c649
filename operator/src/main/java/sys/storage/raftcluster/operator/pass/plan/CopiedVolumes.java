package sys.storage.raftcluster.operator.pass.plan;

import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;

/**
 * Handles volumes that were backed up in one namespace and restored in a different one. A node that
 * starts on such a volume detects that the volume is a copy. The node stays inactive, because the
 * original cluster may still be running. On a user's request, {@link QuorumLossRecovery} creates an
 * independent cluster from one copy, in the same way as after a lost majority.
 *
 * <p>The restored claims of read replicas have no owner, so Kubernetes does not start their pods.
 * The operator leaves them, because it cannot prove that they are its own. A standby's copy in
 * another Kubernetes cluster, under the same namespace name, cannot be told from the original.
 */
public final class CopiedVolumes {

  static final String REMOVE_PRIMARY =
      "spec.replicaOf names the original's primary, which a promotion of the copy would fence:"
          + " remove spec.replicaOf first";

  private CopiedVolumes() {}

  /** Whether a cluster that is created from the copies would be a standby of a running primary. */
  static boolean wouldFollowPrimary(DesiredState desired, Observation seen) {
    return desired.standby() && seen.answering().anyMatch(CopiedVolumes::isCopy);
  }

  /**
   * A message that says that the disks are copies, and what a user can do. Empty if they are not
   * copies, or if one of them already leads a new cluster.
   */
  public static Optional<String> description(DesiredState desired, Observation seen) {
    if (seen.leader().asOptional().isPresent()) {
      return Optional.empty();
    }
    return latest(seen)
        .flatMap(node ->
            node.copy()
                .map(copy ->
                    ("the volumes are copies from Raft cluster %1$s in namespace %2$s, so"
                            + " their members stay inactive.%6$s To turn the copies into an"
                            + " independent cluster, run: kubectl annotate -n %3$s"
                            + " raftcluster %4$s storage.sys/force-new-cluster=%5$s/%1$s")
                        .formatted(
                            node.clusterId().map(UUID::toString).orElse("none"),
                            copy.home(),
                            copy.here(),
                            desired.names().cluster(),
                            node.member().name(),
                            notCompared(seen, node)
                                + (desired.standby()
                                    ? " The field " + REMOVE_PRIMARY + "."
                                    : ""))));
  }

  /**
   * Warns of voters that have not responded. A restore fills the volumes one by one, and creating
   * the new cluster deletes all other copies, even more complete ones.
   */
  private static String notCompared(Observation seen, NodeStatus best) {
    Configuration configuration = best.configuration().configuration();
    String silent =
        configuration.members().stream()
            .filter(configuration::isVoter)
            .map(MemberId::name)
            .filter(name -> seen.answering().noneMatch(node -> node.member().name().equals(name)))
            .distinct()
            .collect(Collectors.joining(", "));
    return silent.isEmpty()
        ? ""
        : " No response yet from %s, whose data may be newer: wait until the restore has completed."
            .formatted(silent);
  }

  static Optional<Action> hold(DesiredState desired, Observation seen) {
    return description(desired, seen)
        .map(text -> Action.Hold.asBefore(HoldReason.COPIED_DATA, text));
  }

  /**
   * Returns the id of the cluster that the volumes were copied from; empty unless every node that
   * answers runs on a copy.
   */
  static Optional<UUID> clusterId(Observation seen) {
    return seen.answering().allMatch(CopiedVolumes::isCopy)
        ? latest(seen).flatMap(NodeStatus::clusterId)
        : Optional.empty();
  }

  /**
   * Replaces restored pods that still have the original cluster's pod template. With that template,
   * a node may look for its peers in the original namespace. Such a pod is replaced even if its
   * node answers, because the node is inactive and no majority depends on it.
   */
  static Optional<Action> renewPods(Observation seen) {
    return seen.pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> wasRestored(seen, pod))
        .findFirst()
        .map(
            pod -> MemberPodLifecycle.restart(seen, pod, "it was restored from another namespace"));
  }

  private static boolean isOf(ObservedPod pod) {
    return pod.problem().filter(it -> it.kind() == PodProblem.Kind.MADE_ELSEWHERE).isPresent();
  }

  private static boolean isCopy(NodeStatus node) {
    return node.state().equals(NodeStatus.COPY);
  }

  /**
   * Returns the best copy to create a new cluster from: the voter with the most up-to-date log. The
   * new cluster loses any write that this copy lacks.
   */
  private static Optional<NodeStatus> latest(Observation seen) {
    return seen.answering()
        .filter(CopiedVolumes::isCopy)
        .filter(node -> node.configuration().configuration().isVoter(node.member().id()))
        .max(
            Comparator.comparingLong(NodeStatus::lastTerm)
                .thenComparingLong(NodeStatus::lastIndex)
                .thenComparing(node -> node.member().name(), Comparator.reverseOrder()));
  }

  static boolean wasRestored(Observation seen, ObservedPod pod) {
    return seen.node(pod.ordinal()).filter(CopiedVolumes::isCopy).isPresent() || isOf(pod);
  }
}
