package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.server.process.telemetry.LogSetup;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tls.TestAuthority;
import sys.storage.raft.tls.TestAuthority.Issued;

/** Members look at each other's certificates, in both directions. */
class PeerTlsTest {

  static {
    LogSetup.configure("warn", "text");
  }

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final String HERE = "127.0.0.1";

  /** No DNS knows it. */
  private static final String NAMED = "b.peers.invalid";

  private final TestAuthority authority = new TestAuthority("cluster");
  private final ConcurrentHashMap<MemberId, URI> addresses = new ConcurrentHashMap<>();
  private final Path root;
  private final ConcurrentLinkedQueue<Peer> peers = new ConcurrentLinkedQueue<>();

  PeerTlsTest(@TempDir Path root) {
    this.root = root;
  }

  /** One member as far as its transport goes. */
  private record Peer(
      MemberId id,
      NodeTls tls,
      PeerTransport transport,
      HttpPort port,
      ConcurrentLinkedQueue<Message> received,
      ConcurrentLinkedQueue<MemberId> unreachable) {

    void send(Peer to) {
      transport.send(List.of(new Message.TimeoutNow(new Envelope(CLUSTER, id, to.id, 1))));
    }
  }

  private Peer peer(String name, String host, Issued certificate) throws IOException {
    var id = new MemberId(name, new UUID(3, peers.size()));
    NodeTls tls = NodeTls.open(authority.write(root.resolve(name), certificate, "required"));
    var received = new ConcurrentLinkedQueue<Message>();
    var unreachable = new ConcurrentLinkedQueue<MemberId>();
    var transport =
        new PeerTransport(
            new PeerPorts(this::port),
            id,
            new CopiedMemberGuard(Optional.empty()),
            PeerAuthenticator.OPEN,
            300_000_000,
            Optional.of(tls),
            TestAccounts.ordinary(),
            () -> Optional.of(CLUSTER),
            () -> fail("these peers forward no requests"),
            received::add,
            unreachable::add);
    HttpPort port = transport.listen(Entrance.LOOPBACK, 0);
    addresses.put(id, URI.create("ws://" + host + ":" + port.port()));
    var peer = new Peer(id, tls, transport, port, received, unreachable);
    peers.add(peer);
    return peer;
  }

  @AfterEach
  void close() throws IOException {
    for (Peer peer : peers) {
      peer.port().close();
      peer.transport().close();
      peer.tls().close();
    }
  }

  private URI port(MemberId member) {
    return Optional.ofNullable(addresses.get(member)).orElseThrow();
  }

  /** Sends until something comes: what is sent before there is a connection may be dropped. */
  private static void awaitMessage(Peer from, Peer to) {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          from.send(to);
          return !to.received().isEmpty();
        });
  }

  @Test
  void aMemberThatDnsDoesNotKnowIsFoundWhereItWasSeenAndKnownByItsName() throws Exception {
    Peer a = peer("a", HERE, authority.issue(HERE));
    Peer b = peer("b", NAMED, authority.issue(NAMED));

    awaitMessage(b, a);
    awaitMessage(a, b);

    assertThat(a.transport().reaches(b.id())).isTrue();
  }

  @Test
  void whereAMemberWasSeenAnotherOneIsNotTakenForIt() throws Exception {
    Peer a = peer("a", HERE, authority.issue(HERE));
    Peer b = peer("b", NAMED, authority.issue(NAMED));
    awaitMessage(b, a);
    Peer stranger = peer("c", HERE, authority.issue(HERE));
    addresses.put(b.id(), URI.create("ws://" + NAMED + ":" + stranger.port().port()));

    await()
        .atMost(PATIENCE)
        .until(() -> {
          a.send(b);
          return !a.unreachable().isEmpty();
        });

    assertThat(a.transport().reaches(b.id())).isFalse();
    assertThat(stranger.transport().counters().refusedHandshakes()).isZero(); // TLS ended before.
  }

  @Test
  void onlyACertificateForTheHostOfTheMemberIsTaken() throws Exception {
    Peer a = peer("a", HERE, authority.issue(HERE));
    Peer b = peer("b", NAMED, authority.issue(NAMED));
    var past = Instant.now().minus(Duration.ofHours(1));
    var foreign = new TestAuthority("foreign");

    open(a, b, authority.showing(root, authority.issue(NAMED))).abort();

    for (SSLContext refused :
        List.of(
            authority.showing(root, authority.issue("c.peers.invalid", HERE)),
            authority.showing(root, authority.issue()),
            authority.showing(root, authority.issueUntil(past, NAMED)),
            authority.showing(root, foreign.issue(NAMED)),
            authority.trusting(root))) {
      assertThatThrownBy(() -> open(a, b, refused)).hasCauseInstanceOf(IOException.class);
    }
    assertThat(a.transport().counters().refusedHandshakes()).isEqualTo(2);
  }

  /** Calls a member as another one does. */
  private WebSocket open(Peer to, Peer from, SSLContext tls) throws Exception {
    URI port = URI.create("wss://" + HERE + ":" + to.port().port() + HttpRoute.PEER.path());
    return HttpClient.newBuilder()
        .sslContext(tls)
        .build()
        .newWebSocketBuilder()
        .header(HandshakeHeaders.PROTOCOL, Byte.toString(FrameWriter.VERSION))
        .header(HandshakeHeaders.CLUSTER, CLUSTER.toString())
        .header(HandshakeHeaders.FROM, from.id().toString())
        .header(HandshakeHeaders.TO, to.id().toString())
        .buildAsync(port, new WebSocket.Listener() {})
        .get();
  }
}
