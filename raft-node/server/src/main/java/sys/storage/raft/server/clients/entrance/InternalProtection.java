package sys.storage.raft.server.clients.entrance;

import java.util.Optional;
import java.util.Set;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.tls.NodeTls;

/**
 * Keeps the peer port from being a way around the logins of a member that has neither a secret nor
 * TLS. Such a member cannot tell its peers from strangers, and a peer can execute any command.
 *
 * @param hasSecret whether the member has an admin secret or root's password
 * @param reachable whether other machines can connect
 */
public record InternalProtection(
    boolean hasSecret,
    boolean reachable,
    Optional<NodeTls> tls,
    NodeView node,
    ReadableRights state) {

  private boolean isMissing() {
    return !hasSecret && tls.filter(NodeTls::isRequired).isEmpty();
  }

  private boolean isAlone() {
    return node.view()
        .filter(it -> it.status().configuration().members().equals(Set.of(node.self())))
        .isPresent();
  }

  /** A cluster of one needs no peers until root adds a member. */
  public boolean refusesPeers() {
    return isMissing() && state.rights().accounts().enabled() && isAlone();
  }

  /** Returns why logins would protect nothing. */
  public Optional<String> objectionToLogins() {
    return isMissing() && reachable && !isAlone()
        ? Optional.of(
            "strangers could bypass logins through the peer port: first restart the members with RAFT_ROOT_PASSWORD or --admin-secrets")
        : Optional.empty();
  }
}
