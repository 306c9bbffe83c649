package sys.storage.raftcluster.operator.observe;

import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminSecrets;

/** Where nodes are reached: the door to everything that the operator asks of Raft. */
@FunctionalInterface
public interface Nodes {

  /**
   * Returns the node's admin API. For a standby cluster, it must also implement {@code StandbyApi}.
   *
   * @param address IP address of the node's pod
   */
  AdminApi at(String address);

  /** The same nodes, of which some speak TLS. */
  default Nodes over(MemberAccess access) {
    return this;
  }

  /** The same nodes, which are asked with these secrets from now on. */
  default Nodes with(AdminSecrets secrets) {
    return this;
  }
}
