package sys.storage.raftcluster.operator.pass.loop;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.act.ActionExecutor;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.NodeObserver;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.pass.plan.EtcdMove;
import sys.storage.raftcluster.operator.pass.plan.StandbyTransition;
import sys.storage.raftcluster.operator.pass.report.EtcdSwitchReport;

/** Gives etcd its writes back before a cluster that is deleted during a switch loses its pods. */
record UndoBeforeDeletion(
    NodeObserver observer,
    ActionExecutor executor,
    KubernetesWrites kubernetes,
    InstantSource clock) {

  private static final Logger LOG = LoggerFactory.getLogger(UndoBeforeDeletion.class);

  /** How long a deletion waits for the undo. etcd or the members may be gone for good. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Takes the next step, and returns whether the deletion may go on. */
  boolean isOver(RaftCluster cluster, KubernetesObjects objects) throws InterruptedException {
    RaftClusterStatus status = cluster.getStatus();
    boolean stopped = objects.workload().replicas().filter(replicas -> replicas == 0).isPresent();
    if (stopped || status == null || !maySwitch(status.standby().role())) {
      return true;
    }
    Observation seen = observer.observe(StatusReader.of(status), objects);
    boolean switching =
        StandbyTransition.leader(seen).isPresent()
            ? EtcdMove.isSwitching(seen)
            : EtcdSwitchReport.showsSwitch(status);
    if (!switching) {
      return true;
    }
    EtcdMove.undo(seen).ifPresent(undo -> executor.execute(cluster, seen.workload(), undo));
    Instant deleted = Instant.parse(cluster.getMetadata().getDeletionTimestamp());
    if (clock.instant().isBefore(deleted.plus(PATIENCE))) {
      return false;
    }
    LOG.warn(
        "{}/{}: {}",
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        EtcdSwitchReport.ABANDONED.text());
    kubernetes.publish(cluster, EtcdSwitchReport.ABANDONED);
    return true;
  }

  private static boolean maySwitch(String role) {
    return role.equals(StandbyStatus.STANDBY) || role.equals(StandbyStatus.PROMOTING);
  }
}
