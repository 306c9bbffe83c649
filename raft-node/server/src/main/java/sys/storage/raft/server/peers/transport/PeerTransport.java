package sys.storage.raft.server.peers.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.tls.CallerKind;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tls.PortTls;

/**
 * Sends messages to other members and receives theirs. Delivery is not guaranteed, but order is
 * preserved within a connection. Thread-safe.
 */
public final class PeerTransport implements AutoCloseable {

  private final Optional<NodeTls> tls;
  private final MemoryAccount account;
  private final PeerConnector connector;
  private final TransportCounters counters = new TransportCounters();
  private final PeerLinks links;
  private final LeaderLink leader;
  private final PeerListener listener;
  private volatile boolean closed;

  /**
   * Creates the transport. {@link #listen} starts it.
   *
   * @param locationCheck decides which peers this member may communicate with
   * @param promisedNanos how long after a heartbeat this member refuses to vote for another
   *     candidate
   * @param tls empty if the node does not use TLS
   * @param clusterId the cluster that this node belongs to; empty until the node joins one
   * @param store answers the requests that other members forward; not used before {@link #listen}
   * @param inbound receives each message on the thread that reads from all peers; nothing is read
   *     while it blocks
   * @param unreachable notified when messages to a peer were lost; must not block
   */
  public PeerTransport(
      PeerAddresses addresses,
      MemberId self,
      CopiedMemberGuard locationCheck,
      PeerAuthenticator authenticator,
      long promisedNanos,
      Optional<NodeTls> tls,
      MemoryAccount account,
      Supplier<Optional<UUID>> clusterId,
      Supplier<Store> store,
      Consumer<Message> inbound,
      Consumer<MemberId> unreachable) {
    this.tls = tls;
    this.account = account;
    var seen = new InboundPeerAddressCache();
    this.connector =
        new PeerConnector(addresses, seen, self, locationCheck, authenticator, promisedNanos, tls);
    this.links = new PeerLinks(self, connector, counters, unreachable);
    var forwarded = new ForwardedRequestHandler(store, account);
    this.leader = new LeaderLink(connector, account);
    this.listener =
        new PeerListener(
            self,
            locationCheck,
            authenticator,
            addresses,
            seen,
            clusterId,
            counters,
            inbound,
            forwarded);
  }

  /** Opens the peer port. The caller must close the port before it closes this transport. */
  public HttpPort listen(Entrance entrance, int port) throws IOException {
    connector.start();
    return HttpPort.open(
        "peer",
        entrance,
        port,
        account,
        HttpPort.INTERNAL_CONNECTIONS,
        tls.map(node -> new PortTls(node, CallerKind.MEMBERS)),
        listener::routes);
  }

  /** Sends messages without blocking. A message that cannot be queued is dropped. */
  public void send(List<Message> messages) {
    if (closed) {
      return;
    }
    var byPeer = new LinkedHashMap<MemberId, List<Message>>();
    for (Message message : messages) {
      counters.sent(message);
      byPeer.computeIfAbsent(message.envelope().to(), _ -> new ArrayList<>()).add(message);
    }
    byPeer.forEach(links::send);
  }

  /** Keeps a connection to the peer open for the next 15 seconds. Never blocks. */
  public void keepLink(UUID clusterId, MemberId peer) {
    if (!closed) {
      links.keep(clusterId, peer);
    }
  }

  /** Whether there is a connection to the peer now. */
  public boolean reaches(MemberId peer) {
    return links.reaches(peer);
  }

  /** Opens a connection only for its handshake. Blocks for a few seconds at most. */
  PeerProof askForProof(UUID clusterId, MemberId peer) throws InterruptedException {
    try {
      PeerConnector.Connection connection = connector.connect(clusterId, peer);
      connection.close();
      return connection.proof();
    } catch (IOException _) {
      return PeerProof.UNREACHABLE;
    }
  }

  /** Returns the link that carries requests to the leader. */
  public LeaderLink leader() {
    return leader;
  }

  public TransportCounters counters() {
    return counters;
  }

  @Override
  public void close() throws IOException {
    closed = true;
    leader.close();
    links.close();
    connector.close();
  }
}
