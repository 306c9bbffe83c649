package sys.storage.raft.server.process;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.PeerReports;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.admin.adminapi.AdvertisedUrls;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/**
 * Adds the advertised URLs to the members' addresses. A template applies to all members. Any other
 * URL is this member's own, and the peers are asked for theirs. Thread-safe.
 */
final class AdvertisingPeerAddresses implements PeerAddresses {

  private static final Logger log = LoggerFactory.getLogger(AdvertisingPeerAddresses.class);

  private final PeerAddresses hosts;
  private final NodeView node;
  private final AdvertisedUrls configured;
  private final Map<MemberId, AdvertisedUrls> reported = new ConcurrentHashMap<>();

  AdvertisingPeerAddresses(PeerAddresses hosts, NodeView node, AdvertisedUrls configured) {
    this.hosts = hosts;
    this.node = node;
    this.configured = configured;
  }

  AdvertisedUrls own() {
    return new AdvertisedUrls(advertisedClient(node.self()), advertisedEtcd(node.self()));
  }

  /** Returns whether a URL is this member's own, so that only the peers know theirs. */
  boolean needsPeers() {
    return !Stream.concat(configured.client().stream(), configured.etcd().stream())
        .allMatch(url -> url.contains(PeerHosts.NAME));
  }

  /** A peer that is down keeps its last URL, so that a health check by that URL fails. */
  void askPeers(PeerReports reports) throws InterruptedException {
    List<MemberId> peers =
        node.view().stream()
            .flatMap(member -> member.status().configuration().members().stream())
            .filter(member -> !member.equals(node.self()))
            .toList();
    reported.keySet().retainAll(peers);
    for (MemberId peer : peers) {
      try {
        reported.put(peer, reports.read(peer, AdvertisedUrls.PATH, AdvertisedUrls.class));
      } catch (IOException e) {
        log.debug("no advertised URLs from {}: {}", peer.name(), e.toString());
      }
    }
  }

  @Override
  public Optional<String> advertisedClient(MemberId member) {
    return url(member, AdvertisedUrls::client).or(() -> hosts.advertisedClient(member));
  }

  @Override
  public Optional<String> advertisedEtcd(MemberId member) {
    return url(member, AdvertisedUrls::etcd).or(() -> hosts.advertisedEtcd(member));
  }

  private Optional<String> url(MemberId member, Function<AdvertisedUrls, Optional<String>> api) {
    return api.apply(configured)
        .filter(url -> url.contains(PeerHosts.NAME) || member.equals(node.self()))
        .map(url -> url.replace(PeerHosts.NAME, member.name()))
        .or(() -> api.apply(reported.getOrDefault(member, AdvertisedUrls.NONE)));
  }

  @Override
  public URI peer(MemberId member) {
    return hosts.peer(member);
  }

  @Override
  public URI client(MemberId member) {
    return hosts.client(member);
  }

  @Override
  public URI etcd(MemberId member) {
    return hosts.etcd(member);
  }

  @Override
  public URI admin(MemberId member) {
    return hosts.admin(member);
  }
}
