package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.server.process.telemetry.LogSetup;

/** Two copies of one disk have one identity: members tell them apart by where they run. */
class CopiedMemberGuardTest {

  static {
    LogSetup.configure("warn", "text");
  }

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final String HERE = "127.0.0.1";
  private static final MemberId A = new MemberId("a", new UUID(3, 1));
  private static final MemberId B = new MemberId("b", new UUID(3, 2));

  private final ConcurrentHashMap<MemberId, Integer> ports = new ConcurrentHashMap<>();
  private final List<Peer> peers = new ArrayList<>();

  private record Peer(
      MemberId id,
      PeerTransport transport,
      HttpPort port,
      ConcurrentLinkedQueue<Message> received) {

    void send(MemberId to) {
      transport.send(List.of(new Message.TimeoutNow(new Envelope(CLUSTER, id, to, 1))));
    }
  }

  private Peer start(MemberId id, String place) throws IOException {
    var received = new ConcurrentLinkedQueue<Message>();
    var transport =
        new PeerTransport(
            new PeerPorts(this::port),
            id,
            new CopiedMemberGuard(Optional.of(place).filter(known -> !known.isEmpty())),
            PeerAuthenticator.OPEN,
            300_000_000,
            Optional.empty(),
            TestAccounts.ordinary(),
            () -> Optional.of(CLUSTER),
            () -> fail("these peers forward no requests"),
            received::add,
            _ -> {});
    var peer = new Peer(id, transport, transport.listen(Entrance.LOOPBACK, 0), received);
    peers.add(peer);
    return peer;
  }

  /** A member that the others find by its name. */
  private Peer member(MemberId id, String place) throws IOException {
    Peer peer = start(id, place);
    ports.put(id, peer.port().port());
    return peer;
  }

  @AfterEach
  void close() throws IOException {
    for (Peer peer : peers) {
      peer.port().close();
      peer.transport().close();
    }
  }

  private URI port(MemberId member) {
    return URI.create("ws://%s:%d".formatted(HERE, ports.getOrDefault(member, 1)));
  }

  /** Sends until something comes: what is sent before there is a connection may be dropped. */
  private static void awaitMessage(Peer from, Peer to) {
    to.received().clear();
    await()
        .atMost(PATIENCE)
        .until(() -> {
          from.send(to.id());
          return !to.received().isEmpty();
        });
  }

  private static void awaitRefusal(Peer from, Peer to) {
    long before = to.transport().counters().refusedHandshakes();
    await()
        .atMost(PATIENCE)
        .until(() -> {
          from.send(to.id());
          return to.transport().counters().refusedHandshakes() > before;
        });
    assertThat(to.received()).isEmpty();
  }

  @Test
  void aMemberRefusesWhoRunsElsewhere() throws IOException {
    Peer a = member(A, "default");
    awaitRefusal(start(B, "staging"), a);
    awaitMessage(member(B, "default"), a);
  }

  @Test
  void aMemberDoesNotSpeakWithACopyThatItFindsUnderAName() throws Exception {
    Peer a = member(A, "default");
    Peer copy = member(B, "staging");

    var connector =
        new PeerConnector(
            new PeerPorts(this::port),
            new InboundPeerAddressCache(),
            a.id(),
            new CopiedMemberGuard(Optional.of("default")),
            PeerAuthenticator.OPEN,
            300_000_000,
            Optional.empty());
    connector.start();
    try (connector) {
      assertThatThrownBy(() -> connector.connect(CLUSTER, copy.id()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("'staging'")
          .hasMessageContaining("'default'");
    }
    assertThat(copy.received()).isEmpty();
  }

  @Test
  void aPeerThatNamesNoPlaceIsRefused() throws Exception {
    Peer a = member(A, "default");
    assertThatThrownBy(() -> openWithoutPlace(a)).isInstanceOf(ExecutionException.class);
    assertThat(a.transport().counters().refusedHandshakes()).isEqualTo(1);
  }

  @Test
  void aMemberThatCannotKnowItsPlaceIsLetIn() throws IOException {
    Peer a = member(A, "default");
    Peer b = member(B, "");
    awaitMessage(b, a);
    awaitMessage(a, b);
  }

  /** On machines without Kubernetes nothing names a place. */
  @Test
  void ofTwoProcessesWithOneDirectoryTheSecondIsRefusedWhileTheFirstIsThere() throws Exception {
    Peer a = member(A, "");
    Peer b = member(B, "");
    awaitMessage(b, a);
    Peer copy = start(B, "");
    await()
        .atMost(PATIENCE)
        .until(() -> {
          b.send(A);
          copy.send(A);
          return a.transport().counters().refusedHandshakes() > 2;
        });
    assertThat(copy.transport().reaches(A)).isFalse();
    assertThat(b.transport().reaches(A)).isTrue();

    b.transport().close(); // The process ends: who is started in its place is let in.
    awaitMessage(copy, a);
  }

  @Test
  void aRefusedPeerIsToldWhy() throws Exception {
    Peer a = member(A, "default");
    var connector =
        new PeerConnector(
            new PeerPorts(this::port),
            new InboundPeerAddressCache(),
            B,
            new CopiedMemberGuard(Optional.of("staging")),
            PeerAuthenticator.OPEN,
            300_000_000,
            Optional.empty());
    connector.start();
    try (connector) {
      assertThatThrownBy(() -> connector.connect(CLUSTER, a.id()))
          .hasMessageContaining("it runs in 'staging', but this member runs in 'default'");
    }
  }

  private static WebSocket openWithoutPlace(Peer to) throws Exception {
    return HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .header(HandshakeHeaders.PROTOCOL, Byte.toString(FrameWriter.VERSION))
        .header(HandshakeHeaders.CLUSTER, CLUSTER.toString())
        .header(HandshakeHeaders.FROM, B.toString())
        .header(HandshakeHeaders.TO, to.id().toString())
        .buildAsync(
            URI.create("ws://%s:%d%s".formatted(HERE, to.port().port(), HttpRoute.PEER.path())),
            new WebSocket.Listener() {})
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
