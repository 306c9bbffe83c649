package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.clients.entrance.Guesses;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.peers.transport.PeerAuthenticator.Side;
import sys.storage.raft.server.testing.TestCluster;

/** The peer port of members with an admin secret, without TLS. */
class PeerSecretTest {
  private static final String SECRET = "0123456789abcdef-first";
  private static final String OTHER = "0123456789abcdef-other";
  private static final PeerAuthenticator.Handshake HANDSHAKE =
      new PeerAuthenticator.Handshake("cluster", "a", "b", "nonce");

  private final Path root;
  private final TestCluster cluster;

  PeerSecretTest(@TempDir Path root) {
    this.root = root;
    this.cluster = new TestCluster(root);
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void onlyACallerWithTheSecretIsAdmittedAlsoAfterARestart() throws Exception {
    useSecret();
    cluster.grow(2);
    cluster.nodes().forEach(this::awaitRequirement);
    await().atMost(PATIENCE).until(() -> Files.exists(root.resolve("n0/peer-secret-required")));
    cluster.stop("n1");
    cluster.stop("n0");
    TestNode alone = cluster.start("n0");

    for (HttpRoute route : List.of(HttpRoute.PEER, HttpRoute.ASK)) {
      for (String wrong : List.of("", OTHER)) {
        assertThatThrownBy(() -> connect(alone, route, knowing(wrong)))
            .hasMessage(PeerAuthenticator.REFUSAL);
      }
      assertThat(connect(alone, route, knowing(OTHER + "\n" + SECRET)))
          .isEqualTo(PeerProof.REQUIRED);
    }
  }

  @Test
  void aRollingRestartIntroducesTheSecret() throws Exception {
    cluster.grow(2);
    useSecret();
    cluster.stop("n0");
    TestNode first = cluster.start("n0");
    try (KvClient client = cluster.client();
        PeerConnector stranger = connector(knowing(""))) {
      var _ = client.put("needs both members", new byte[1]);
      PeerConnector.Connection early = stranger.connect(cluster.id(), first.id());
      assertThat(connect(first, HttpRoute.PEER, knowing(SECRET))).isEqualTo(PeerProof.GIVEN);

      cluster.stop("n1");
      cluster.start("n1");
      cluster.nodes().forEach(this::awaitRequirement);

      try {
        early.send(ByteBuffer.allocate(1));
      } catch (IOException e) {
        // The member can close the connection before the write has returned.
        assertThat(e).hasCauseInstanceOf(ClosedChannelException.class);
      }
      await().atMost(PATIENCE).until(() -> !early.isOpen());
      assertThat(first.process().transport().counters().malformedFrames())
          .as("frames that were read")
          .isZero();
    }
  }

  @Test
  void aBlankMemberDemandsTheProofAtOnce() throws IOException {
    useSecret();
    TestNode blank = cluster.start("n0");

    assertThatThrownBy(() -> connect(blank, HttpRoute.PEER, knowing("")))
        .hasMessage(PeerAuthenticator.REFUSAL);
  }

  @Test
  void aListenerMustProveTheSecretToo() throws IOException {
    TestNode withoutSecret = cluster.start("n0");
    var strict =
        new PeerAuthenticator(
            () -> AdminSecrets.of(SECRET), () -> true, Guesses.UNLIMITED, () -> 0);

    assertThatThrownBy(() -> connect(withoutSecret, HttpRoute.PEER, strict))
        .hasMessage(PeerAuthenticator.REFUSAL);
  }

  @Test
  void aProofIsValidForOneSideOfOneHandshake() {
    PeerAuthenticator member = knowing(SECRET);
    String proof = member.prove(Side.CALLER, HANDSHAKE);

    assertThat(member.isProven(Side.CALLER, HANDSHAKE, proof)).isTrue();
    assertThat(member.isProven(Side.LISTENER, HANDSHAKE, proof)).isFalse();
    assertThat(
            member.isProven(
                Side.CALLER, new PeerAuthenticator.Handshake("cluster", "a", "c", "nonce"), proof))
        .isFalse();
  }

  @Test
  void aReplacedSecretExpiresAfterTheOverlap() {
    var file = new AtomicReference<>(AdminSecrets.of(SECRET));
    var clock = new AtomicLong();
    var member = new PeerAuthenticator(file::get, () -> true, Guesses.UNLIMITED, clock::get);
    String proof = member.prove(Side.CALLER, HANDSHAKE);

    file.set(AdminSecrets.of(OTHER));
    assertThat(member.isProven(Side.CALLER, HANDSHAKE, proof)).isTrue();
    clock.set(PeerAuthenticator.OVERLAP.toNanos());
    assertThat(member.isProven(Side.CALLER, HANDSHAKE, proof)).isFalse();
  }

  private void useSecret() throws IOException {
    cluster
        .addresses()
        .askForSecrets(Files.writeString(root.resolve("secrets"), SECRET), AdminSecrets.of(SECRET));
  }

  private void awaitRequirement(TestNode node) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> connect(node, HttpRoute.PEER, knowing(SECRET)) == PeerProof.REQUIRED);
  }

  private static PeerAuthenticator knowing(String secrets) {
    return new PeerAuthenticator(
        () -> AdminSecrets.of(secrets), () -> false, Guesses.UNLIMITED, () -> 0);
  }

  private PeerProof connect(TestNode node, HttpRoute route, PeerAuthenticator caller)
      throws IOException, InterruptedException {
    try (PeerConnector connector = connector(caller)) {
      return connector.connect(cluster.id(), node.id(), route.path(), new PongListener()).proof();
    }
  }

  private PeerConnector connector(PeerAuthenticator caller) throws IOException {
    var connector =
        new PeerConnector(
            cluster.addresses(),
            new InboundPeerAddressCache(),
            new MemberId("caller", UUID.randomUUID()),
            new CopiedMemberGuard(Optional.empty()),
            caller,
            0,
            Optional.empty());
    connector.start();
    return connector;
  }
}
