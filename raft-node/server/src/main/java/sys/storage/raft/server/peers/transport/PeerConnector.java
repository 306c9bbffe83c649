package sys.storage.raft.server.peers.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.client.ClientUpgradeRequest;
import org.eclipse.jetty.websocket.client.WebSocketClient;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.jetty.BudgetedThreadPool;
import sys.storage.raft.server.http.jetty.InlineClientConnector;
import sys.storage.raft.server.http.jetty.SessionWire;
import sys.storage.raft.tls.HttpClients;
import sys.storage.raft.tls.NodeTls;

/**
 * Opens connections to peers. Thread-safe. A call can block for a small multiple of {@link
 * #TIMEOUT}.
 */
final class PeerConnector implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(1);

  /**
   * The timeout with TLS. It is longer, because the key exchange is slow while many members start
   * at once and compete for CPU.
   */
  private static final Duration TIMEOUT_OF_TLS = Duration.ofSeconds(3);

  private final PeerAddresses addresses;
  private final InboundPeerAddressCache seen;
  private final MemberId self;
  private final CopiedMemberGuard locationCheck;
  private final PeerAuthenticator authenticator;
  private final long promisedNanos;
  private final String process = UUID.randomUUID().toString();
  private final Optional<NodeTls> tls;
  private final OverridingResolver resolver = new OverridingResolver();
  private final WebSocketClient client;

  /**
   * Creates a connector, which must be started before use.
   *
   * @param promisedNanos see {@link HandshakeHeaders#PROMISED}
   * @param tls empty if the node does not use TLS
   */
  PeerConnector(
      PeerAddresses addresses,
      InboundPeerAddressCache seen,
      MemberId self,
      CopiedMemberGuard locationCheck,
      PeerAuthenticator authenticator,
      long promisedNanos,
      Optional<NodeTls> tls) {
    this.seen = seen;
    this.addresses = addresses;
    this.self = self;
    this.locationCheck = locationCheck;
    this.authenticator = authenticator;
    this.promisedNanos = promisedNanos;
    this.tls = tls;
    this.client = client();
  }

  private WebSocketClient client() {
    HttpClient http =
        HttpClients.client(
            BudgetedThreadPool.ofClient("peer-client"), tls, new InlineClientConnector());
    // A connection whose handshake was refused may lead to another member, by stale DNS or by the
    // fallback address. In the pool, it would get all later attempts.
    HttpClients.reuseNoConnection(http);
    http.setByteBufferPool(FrameBuffers.pool());
    http.setConnectTimeout(TIMEOUT.toMillis());
    if (tls.isPresent()) {
      http.setSocketAddressResolver(resolver);
    }
    var client = new WebSocketClient(http);
    client.setIdleTimeout(Duration.ZERO);
    client.setMaxFrameSize(ForwardedResponseReader.MAX_REPLY_BYTES);

    client.setAutoFragment(false);
    client.setInputBufferSize(PeerListener.READ_BYTES);
    return client;
  }

  void start() throws IOException {
    try {
      client.start();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot start the WebSocket client that connects to peers", e);
    }
  }

  /** Returns the peer's host and port. The scheme depends on whether the peer speaks TLS. */
  String address(MemberId peer) {
    return addresses.peer(peer).getAuthority();
  }

  /** Opens a one-way connection to a peer. */
  Connection connect(UUID clusterId, MemberId peer) throws IOException, InterruptedException {
    return connect(clusterId, peer, HttpRoute.PEER.path(), new PongListener());
  }

  /**
   * Connects to a peer by its host name, and falls back to the IP address from which the peer last
   * connected to this node.
   *
   * @param inbound receives what the peer sends
   * @throws IOException if the peer does not answer or refuses; the message says which
   */
  Connection connect(UUID clusterId, MemberId peer, String path, PongListener inbound)
      throws IOException, InterruptedException {
    URI named = addresses.peer(peer).resolve(path);
    try {
      return connect(clusterId, peer, spoken(named), inbound);

    } catch (IOException e) {
      tls.ifPresent(node -> node.failed(named));
      Optional<String> address = seen.of(peer).filter(it -> !it.equals(named.getHost()));
      if (address.isEmpty()) {
        throw e;
      }
      try {
        return connectAt(address.get(), clusterId, peer, named, inbound);

      } catch (IOException again) {
        seen.forget(peer);
        e.addSuppressed(again);
        throw e;
      }
    }
  }

  private URI spoken(URI address) {
    return tls.map(node -> node.toward(address)).orElse(address);
  }

  /** Returns a test of whether this member has loaded other TLS files since this call. */
  BooleanSupplier renewal() {
    Optional<MemberCredentials> before = tls.map(NodeTls::credentials);
    return () -> !tls.map(NodeTls::credentials).equals(before);
  }

  /**
   * Connects to an IP address. With TLS the request keeps the host name, because the peer's
   * certificate must match it.
   */
  private Connection connectAt(
      String address, UUID clusterId, MemberId peer, URI named, PongListener inbound)
      throws IOException, InterruptedException {
    URI there = at(address, named);
    String scheme = spoken(there).getScheme();
    if (scheme.equals(there.getScheme())) {
      return connect(clusterId, peer, there, inbound);
    }
    resolver.open(named.getHost(), address);
    try {
      return connect(
          clusterId,
          peer,
          URI.create("%s://%s%s".formatted(scheme, named.getAuthority(), named.getPath())),
          inbound);
    } finally {
      resolver.close(named.getHost());
    }
  }

  private static URI at(String address, URI named) {
    String host = address.contains(":") ? "[" + address + "]" : address;
    return URI.create(
        "%s://%s:%d%s".formatted(named.getScheme(), host, named.getPort(), named.getPath()));
  }

  private Connection connect(UUID clusterId, MemberId peer, URI address, PongListener pongs)
      throws IOException, InterruptedException {
    var request = new ClientUpgradeRequest(address);
    request.setHeader(HandshakeHeaders.PROTOCOL, Byte.toString(FrameWriter.VERSION));
    request.setHeader(HandshakeHeaders.CLUSTER, clusterId.toString());
    request.setHeader(HandshakeHeaders.FROM, self.toString());
    request.setHeader(HandshakeHeaders.TO, peer.toString());
    request.setHeader(HandshakeHeaders.PLACE, locationCheck.name());
    request.setHeader(HandshakeHeaders.PROCESS, process);
    request.setHeader(HandshakeHeaders.KEEPS_ALIVE, "true");
    request.setHeader(HandshakeHeaders.PROMISED, Long.toString(promisedNanos));
    var handshake =
        new PeerAuthenticator.Handshake(
            clusterId.toString(), self.toString(), peer.toString(), UUID.randomUUID().toString());
    request.setHeader(HandshakeHeaders.NONCE, handshake.nonce());
    request.setHeader(
        HandshakeHeaders.PROOF, authenticator.prove(PeerAuthenticator.Side.CALLER, handshake));
    Duration limit = tls.isPresent() ? TIMEOUT_OF_TLS : TIMEOUT;
    request.setTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
    var answer = new HandshakeResponse();
    var opening = client.connect(pongs, request, answer);
    try {
      Session session = opening.get(2 * limit.toMillis(), TimeUnit.MILLISECONDS);
      Optional<String> objection = answer.objection(locationCheck);
      if (objection.isPresent()) {
        session.disconnect();
        throw new IOException(objection.get());
      }
      var connection =
          new Connection(address, session, pongs, answer.proof(authenticator, handshake));
      if (!connection.isAdmitted()) {
        session.disconnect();
        throw new IOException(PeerAuthenticator.REFUSAL);
      }
      connection.watch.start();
      return connection;
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new IOException(
          answer.refusal().orElseGet(() -> String.valueOf(cause.getMessage())), cause);
    } catch (TimeoutException e) {
      opening.cancel(true);
      throw new IOException("no answer within " + limit, e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      client.stop();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot stop the WebSocket client that connects to peers", e);
    }
  }

  /** An open connection. Only one thread may send at a time. */
  final class Connection {

    private final URI address;
    private final Session session;
    private final SessionWire wire;
    private final PongListener pongs;
    private final PeerProof proof;
    private final SilenceWatch watch;

    private Connection(URI address, Session session, PongListener pongs, PeerProof proof) {
      this.proof = proof;
      this.address = address;
      this.session = session;
      this.wire = SessionWire.withoutMasks(session);
      this.pongs = pongs;
      this.watch = new SilenceWatch(session, pongs);
    }

    /** Tells the callback when the frame is written: its buffer may then be used again. */
    void send(ByteBuffer frame, Callback written) {
      send(frame, true, written);
    }

    /**
     * Sends a part of a frame.
     *
     * @param last whether this part ends the frame
     */
    void send(ByteBuffer part, boolean last, Callback written) {
      if (!isAdmitted()) {
        written.fail(new IOException(PeerAuthenticator.REFUSAL));
        return;
      }
      wire.write(part, last, written);
    }

    /** Blocks until the frame is written, or the connection is dead. */
    void send(ByteBuffer frame) throws IOException, InterruptedException {
      var written = new Callback.Completable();
      send(frame, written);
      try {
        written.get();
      } catch (ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        throw new IOException(watch.verdict().orElse(String.valueOf(cause.getMessage())), cause);
      }
    }

    /** Whether bytes that had been written by that time may still be on their way. */
    boolean isDelivering(long writtenNanos) {
      return isOpen() && !pongs.hasArrived(writtenNanos);
    }

    Delivery follow(long writtenNanos) {
      return pongs.follow(writtenNanos);
    }

    String whyClosed() {
      return watch.verdict().orElse("the peer closed the connection");
    }

    /** Returns the address, whose scheme shows whether the connection uses TLS. */
    URI address() {
      return address;
    }

    PeerProof proof() {
      return proof;
    }

    boolean isAdmitted() {
      return authenticator.admits(proof != PeerProof.MISSING);
    }

    boolean isOpen() {
      return session.isOpen();
    }

    void close() {
      session.disconnect();
    }
  }
}
