package sys.storage.raft.server.peers.transport;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The addresses from which members have connected to this node. They serve as a fallback for DNS,
 * which may take half a minute to return the new address of a restarted member. The new address is
 * known here as soon as that member connects. Thread-safe.
 */
final class InboundPeerAddressCache {

  private final Map<String, String> byMember = new ConcurrentHashMap<>();

  /**
   * Records the address from which a member has connected.
   *
   * @param member the member as given in {@link HandshakeHeaders#FROM}
   * @param address an IP address
   */
  void saw(String member, String address) {
    byMember.put(member, address);
  }

  Optional<String> of(MemberId member) {
    return Optional.ofNullable(byMember.get(member.toString()));
  }

  /**
   * Forgets the member's address after a connection to it has failed. This can happen behind NAT,
   * where a member connects from an address at which it does not listen.
   */
  void forget(MemberId member) {
    byMember.remove(member.toString());
  }
}
