package sys.storage.raft.server.process;

import java.net.URI;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/** Builds the addresses of members from a host name template. All members use the same ports. */
public record HostTemplatePeerAddresses(
    PeerHosts hosts, int clientPort, int peerPort, int adminPort, int etcdPort)
    implements PeerAddresses {

  @Override
  public URI peer(MemberId member) {
    return address("ws", member, peerPort);
  }

  @Override
  public URI client(MemberId member) {
    return address("http", member, clientPort);
  }

  @Override
  public URI etcd(MemberId member) {
    return address("http", member, etcdPort);
  }

  @Override
  public URI admin(MemberId member) {
    return address("http", member, adminPort);
  }

  private URI address(String scheme, MemberId member, int port) {
    return hosts.address(scheme, member.name(), port);
  }
}
