package sys.storage.raftcluster.operator.pass.observe;

import java.util.Optional;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminSecrets;

/** Gives access to the members. All of the operator's calls to Raft go through this interface. */
@FunctionalInterface
public interface AdminClients {

  /**
   * Returns a member's admin API. For a standby cluster, it must also implement {@code StandbyApi}.
   *
   * @param address the IP address of the member's pod
   */
  AdminApi at(String address);

  /**
   * Checks that a member answers at an address, without sending a secret. For an operator outside
   * Kubernetes, a pod address may lead to a proxy or a VPN.
   *
   * @return the reason not to call the address, or empty if a member has answered there
   */
  default Optional<String> whyNoMemberAt(String address) {
    return Optional.empty();
  }

  /** Returns clients for the same members that use TLS where the given settings require it. */
  default AdminClients over(MemberTlsSettings access) {
    return this;
  }

  /** Returns clients for the same members that authenticate with the given secrets. */
  default AdminClients with(AdminSecrets secrets) {
    return this;
  }
}
