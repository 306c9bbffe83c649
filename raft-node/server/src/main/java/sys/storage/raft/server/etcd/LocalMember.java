package sys.storage.raft.server.etcd;

import java.util.Optional;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;

/** Gives the services access to the Raft member that runs on this node. */
final class LocalMember {

  private final NodeView node;

  LocalMember(NodeView node) {
    this.node = node;
  }

  Optional<CoreStatus> status() {
    return node.view().map(MemberView::status);
  }

  boolean knowsLeader() {
    return node.view().flatMap(member -> member.status().leader()).isPresent();
  }

  /**
   * @throws io.grpc.StatusRuntimeException if the node has not joined a cluster or has been removed
   */
  MemberView present() {
    MemberView member =
        node.view()
            .orElseThrow(() ->
                EtcdErrors.notHere(
                    node.inactive()
                        .map(data -> "etcdserver: " + data.text(node.self()))
                        .orElse("etcdserver: this node belongs to no cluster yet")));
    if (member.status().role() == Role.RETIRED) {
      throw EtcdErrors.notHere(
          "etcdserver: the member has been permanently removed from the cluster");
    }
    return member;
  }
}
