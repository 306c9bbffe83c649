package sys.storage.raft.server.peers.transport;

import java.net.URI;
import java.util.function.Function;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Addresses of members that have nothing but a peer port.
 *
 * @param ports gives the address of a member's peer port
 */
record PeerPorts(Function<MemberId, URI> ports) implements PeerAddresses {

  @Override
  public URI peer(MemberId member) {
    return ports.apply(member);
  }

  @Override
  public URI client(MemberId member) {
    throw new UnsupportedOperationException();
  }

  @Override
  public URI etcd(MemberId member) {
    throw new UnsupportedOperationException();
  }

  @Override
  public URI admin(MemberId member) {
    throw new UnsupportedOperationException();
  }
}
