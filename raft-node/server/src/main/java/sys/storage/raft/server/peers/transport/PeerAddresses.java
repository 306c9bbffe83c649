package sys.storage.raft.server.peers.transport;

import java.net.URI;
import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The addresses of members. They contain host names, which are resolved for each new connection,
 * because a restarted pod keeps its name but gets a new IP address.
 */
public interface PeerAddresses {

  /** {@code ws://host:port} of the member's peer port. */
  URI peer(MemberId member);

  /** {@code http://host:port} of the member's key-value API. */
  URI client(MemberId member);

  /** {@code http://host:port} of the member's etcd API. */
  URI etcd(MemberId member);

  /** {@code http://host:port} of the member's admin API. */
  URI admin(MemberId member);

  /** The URL of the key-value API that the user has chosen for clients, if any. */
  default Optional<String> advertisedClient(MemberId member) {
    return Optional.empty();
  }

  /** The URL of the etcd API that the user has chosen for clients, if any. */
  default Optional<String> advertisedEtcd(MemberId member) {
    return Optional.empty();
  }
}
