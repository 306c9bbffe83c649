package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/**
 * Bootstraps a cluster, once, with the node at ordinal 0 as its only voter. The cluster then grows
 * like any scale-out. The cluster id is recorded first, so a repeated bootstrap creates the same
 * cluster.
 *
 * <p>An empty disk alone never triggers a bootstrap, because the cluster may already exist on other
 * disks. Pravega's ZooKeeper operator made that mistake, and bootstrapped a second ensemble.
 */
final class ClusterCreation {

  private ClusterCreation() {}

  /** The next step of the bootstrap; empty once the cluster exists. */
  static Optional<Action> plan(DesiredState desired, Observation seen) {
    if (seen.recorded().bootstrapped() || belongsToACluster(seen)) {
      return Optional.empty();
    }
    int replicas = seen.workload().replicas().orElse(desired.replicas());
    if (replicas != desired.replicas()) {
      return Optional.of(new Action.Scale(replicas, desired.replicas()));
    }
    if (desired.replicas() == 0) {
      return Optional.of(
          Action.Hold.atRest(
              HoldReason.HIBERNATED, "spec.replicas is 0: raise it to bootstrap the cluster"));
    }
    // Claims that predate this RaftCluster may hold an existing cluster, so wait for their nodes to
    // report first.
    return formerData(desired, seen)
        .or(() ->
            seen.recorded().clusterId().isEmpty()
                ? Optional.of(new Action.RecordClusterId(Optional.empty()))
                : Optional.of(bootstrap(desired, seen)));
  }

  private static boolean belongsToACluster(Observation seen) {
    return seen.answering().anyMatch(node -> node.clusterId().isPresent());
  }

  /**
   * Waits until a node answers for each claim that predates the RaftCluster, because such a claim
   * may hold the data of a former cluster.
   */
  private static Optional<Action> formerData(DesiredState desired, Observation seen) {
    return seen.claims().headMap(desired.replicas()).values().stream()
        .filter(ObservedClaim::inherited)
        .filter(claim -> seen.node(claim.ordinal()).isEmpty())
        .findFirst()
        .map(claim -> silent(seen, claim));
  }

  private static Action silent(Observation seen, ObservedClaim claim) {
    boolean broken =
        Optional.ofNullable(seen.pods().get(claim.ordinal()))
            .filter(pod -> pod.problem().isPresent())
            .isPresent();
    return broken
        ? Action.Hold.atRest(
            HoldReason.FORMER_DATA,
            ("claim %s is older than this RaftCluster and may hold the data of a former cluster."
                    + " Its member does not answer: get its pod to start, or delete the claim")
                .formatted(claim.name()))
        : Action.Hold.atRest(
            HoldReason.WAITING_FOR_PODS,
            ("claim %s is older than this RaftCluster: waiting for its member to report what data"
                    + " it holds")
                .formatted(claim.name()));
  }

  private static Action bootstrap(DesiredState desired, Observation seen) {
    ObservedPod pod = seen.pods().get(0);
    LookupResult<NodeStatus> node = seen.nodes().get(0);
    String name = desired.names().pod(0);
    if (pod == null || node == null) {
      return waiting(name, "its pod does not exist yet");
    }
    return switch (node) {
      case LookupResult.Unreachable<NodeStatus>(String why) -> waiting(name, why);
      case LookupResult.Value<NodeStatus>(NodeStatus blank) when diskStays(seen) -> {
        var first =
            new Action.Addressee(
                name, pod.address().orElse(""), seen.recorded().clusterId().orElseThrow(), 0);
        yield StandbyTransition.beforeBootstrap(desired, seen, first, blank)
            .orElseGet(() ->
                desired.restores()
                    ? new Action.Restore(first, blank.member().id())
                    : new Action.Bootstrap(first, blank.member().id()));
      }
      case LookupResult.Value<NodeStatus> _ when pod.terminating() ->
          waiting(name, "its claim was deleted");
      case LookupResult.Value<NodeStatus> _ ->
          MemberPodLifecycle.deletePod(
              pod, "its claim was deleted, so its volume would be deleted with the pod");
    };
  }

  /**
   * Whether the claim of pod 0 exists and is not being deleted. A cluster that was bootstrapped on
   * a terminating claim would lose its only voter.
   */
  private static boolean diskStays(Observation seen) {
    ObservedClaim claim = seen.claims().get(0);
    return claim != null && !claim.terminating();
  }

  private static Action waiting(String name, String why) {
    return Action.Hold.atRest(
        HoldReason.WAITING_FOR_PODS, "waiting for the first voter, %s: %s".formatted(name, why));
  }
}
