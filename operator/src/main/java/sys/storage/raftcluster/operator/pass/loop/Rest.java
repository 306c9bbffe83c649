package sys.storage.raftcluster.operator.pass.loop;

import java.util.List;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.DataSize;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;

/** Decides when the leader alone can vouch for a cluster that has nothing to do. */
final class Rest {

  private Rest() {}

  /** Whether neither a follower nor the passing of time can give the operator work soon. */
  static boolean leaderSuffices(RaftCluster cluster, ObservedTopology topology, Observation seen) {
    RaftClusterSpec spec = cluster.getSpec();
    RaftClusterStatus status = Reconciliation.statusOf(cluster);
    boolean followersReport =
        spec.safetyMode() != SafetyMode.SAFE || spec.backup().archive() || spec.replicaOf().asked();
    boolean certificatesMove =
        seen.workload().tls().authorityChange().isPresent()
            || seen.answering().map(NodeStatus::tls).distinct().count() > 1;
    boolean healingMayBegin =
        topology.podNodes().keySet().stream().anyMatch(topology::isOnLeavingNode)
            || (spec.healing().asked()
                && !StatusReader.holds(status, RaftClusterStatus.FAULT_TOLERANT));
    boolean troubled =
        StatusReader.holds(status, "Degraded") || StatusReader.holds(status, "Reconciling");
    return spec.replicas() == 0
        ? seen.pods().isEmpty()
        : seen.leader().asOptional().isPresent()
            && !(followersReport || certificatesMove || healingMayBegin || troubled);
  }

  /** Whether two statuses of the leader differ only in what each write changes. */
  static boolean saysTheSame(NodeStatus now, NodeStatus before, RaftClusterStatus status) {
    return lasting(now).equals(lasting(before))
        && DataSize.of(now, status.dataMiB()) == status.dataMiB();
  }

  private static List<Object> lasting(NodeStatus leader) {
    return List.of(
        leader.state(),
        leader.clusterId(),
        leader.term(),
        leader.configuration(),
        leader.peers().stream()
            .map(it -> List.of(it.member(), it.active(), it.caughtUp()))
            .toList(),
        leader.mode(),
        leader.violations(),
        leader.featureLevel(),
        leader.full(),
        leader.tls(),
        leader.copy(),
        leader.standby(),
        leader.portProblem(),
        leader.fileProblem(),
        leader.limitProblem(),
        leader.transfers(),
        leader.auth());
  }
}
