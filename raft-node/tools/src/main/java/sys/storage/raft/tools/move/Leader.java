package sys.storage.raft.tools.move;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** The leader's status, confirmed by a majority, and the way to call that leader. */
record Leader(NodeStatus status, EtcdMoveApi api) {
  UUID cluster() {
    return status.clusterId().orElseThrow();
  }

  long epoch() {
    return Math.max(RaftNode.FIRST_EPOCH, status.operatorEpoch());
  }

  StandbyStatus standby() {
    return status.standby().orElse(StandbyStatus.ORDINARY);
  }

  boolean hasRole(String role) {
    return standby().role().equals(role);
  }

  long etcdRevision() {
    return EtcdRevisions.toEtcd(status.revision());
  }

  boolean hasCopiedNothing() {
    return status.revision() == 0 && standby().copying().flatMap(Copying::delayMillis).isEmpty();
  }

  Optional<EtcdSwitch> etcdSwitch() {
    return standby().copying().flatMap(Copying::etcd);
  }

  Optional<StandbyStatus.Confirmation> confirmation() {
    return etcdSwitch().flatMap(EtcdSwitch::confirmation);
  }

  boolean isCopying(String state) {
    return standby().copying().filter(it -> it.state().equals(state)).isPresent();
  }

  EtcdCheckResult check() throws Failure, NotYet {
    return result(api.checkEtcd());
  }

  void confirm(String code) throws Failure, NotYet {
    result(api.confirm(new AdminRequest.Confirm(cluster(), epoch(), code)));
  }

  boolean isAt(String step) {
    return etcdSwitch().filter(it -> it.step().equals(step)).isPresent();
  }

  /** Keeps the commands away from a cluster that belongs to a pair of RaftClusters. */
  void requireNoOtherPrimary() throws Failure {
    boolean copiesAnother =
        standby()
            .copying()
            .filter(it -> it.etcd().isEmpty() && it.delayMillis().isPresent())
            .isPresent();
    if (copiesAnother || hasRole(StandbyStatus.FENCED)) {
      throw new Failure(
          "the primary of this cluster is a RaftCluster, not an etcd: check the members' names");
    }
  }

  void follow() throws Failure, NotYet {
    result(api.follow(new AdminRequest.Follow(cluster(), epoch(), standby().roleVersion())));
  }
}
