package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;

/** A certificate stops working on every port when anything that made it valid ends. */
@Tag("long")
class CertificateLapseTest {

  private static final String SECRET = "secret-of-the-admin-port";

  private static final String HOST = TlsFixture.HOST;

  enum Cause {
    LEAF,
    INTERMEDIATE,
    ROOT,
    DISTRUST
  }

  private final Instant soon = Instant.now().plus(Duration.ofMinutes(30));
  private final Instant late = Instant.now().plus(Duration.ofDays(1));
  private final List<Socket> sockets = new ArrayList<>();
  private final Path root;
  private final TlsFixture tls;
  private final Path trusted;
  private final String ownAuthority;

  CertificateLapseTest(@TempDir Path root) throws IOException {
    this.root = root;
    tls = new TlsFixture(root);
    tls.give("n0", "required");
    Files.writeString(tls.directory("n0").resolve(TlsFiles.CLIENT_CERTIFICATES), TlsFiles.REQUIRED);
    trusted = tls.directory("n0").resolve(TlsFiles.AUTHORITY);
    ownAuthority = Files.readString(trusted);
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    tls.close();
  }

  private TestNode start(String furtherAuthorities) throws IOException {
    Files.writeString(trusted, ownAuthority + furtherAuthorities);
    var secrets = new AdminSecrets(List.of(SECRET));
    tls.cluster
        .addresses()
        .askForSecrets(Files.write(root.resolve("secrets"), secrets.values()), secrets);
    tls.cluster.growWithEtcd(1);
    return tls.cluster.node("n0");
  }

  private SSLSocket connect(SSLContext client, String protocol, int port) throws IOException {
    var socket = (SSLSocket) client.getSocketFactory().createSocket(HOST, port);
    sockets.add(socket);
    socket.setEnabledProtocols(new String[] {protocol});
    socket.setSoTimeout(120_000);
    return socket;
  }

  /** Returns whether the member answers with anything but 401. */
  private static boolean serves(Socket socket, String path) throws SocketTimeoutException {
    try {
      String request =
          "GET " + path + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + SECRET + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      var in = new DataInputStream(socket.getInputStream());
      var seen = new StringBuilder();
      while (seen.indexOf("HTTP/1.1 ") < 0) { // Skips the rest of the previous response.
        seen.append((char) in.readByte());
      }
      return !new String(in.readNBytes(3), StandardCharsets.US_ASCII).equals("401");
    } catch (SocketTimeoutException e) {
      throw e;
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean hasEnded(Socket socket) {
    try {
      socket.setSoTimeout(50);
      return socket.getInputStream().read(new byte[4096]) < 0;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LEAF,TLSv1.2",
    "LEAF,TLSv1.3",
    "INTERMEDIATE,TLSv1.3",
    "ROOT,TLSv1.2",
    "DISTRUST,TLSv1.3"
  })
  void neitherAnOpenConnectionNorASessionOutlastsItsChain(Cause cause, String protocol)
      throws Exception {
    var authority = new TestAuthority("clients", cause == Cause.ROOT ? soon : late);
    var issuer = new TestAuthority("issuer", cause == Cause.INTERMEDIATE ? soon : late, authority);
    SSLContext client =
        tls.authority.showing(root, issuer.issueUntil(cause == Cause.LEAF ? soon : late));
    SSLContext bystander = tls.authority.showing(root, tls.authority.issue());
    TestNode node = start(Files.readString(authority.file(root)));
    int api = node.api().getPort();
    int admin = node.adminUri().getPort();
    List<Integer> ports =
        List.of(api, admin, node.peerUri().getPort(), node.process().etcdPort().orElseThrow());
    var talking = new ArrayList<SSLSocket>();
    var listening = new ArrayList<SSLSocket>();
    var unaffected = new ArrayList<SSLSocket>();
    for (int port : ports) {
      talking.add(served(connect(client, protocol, port), "/version"));
      listening.add(served(connect(client, protocol, port), port == api ? "/watch" : "/version"));
      unaffected.add(served(connect(bystander, protocol, port), "/version"));
      assertThat(listening.getLast().getSession().getCreationTime())
          .as("a valid session is resumed")
          .isEqualTo(talking.getLast().getSession().getCreationTime());
    }

    if (cause == Cause.DISTRUST) {
      TestAuthority.replace(trusted, ownAuthority);
      await().atMost(TestCluster.PATIENCE).until(() -> hasEnded(listening.getFirst()));
    } else {
      tls.cluster.addresses().moveClock("n0", Duration.ofMinutes(31));
    }

    for (int port : ports) {
      SSLSocket again = connect(client, protocol, port);
      // The admin port also serves a client that leaves its certificate out.
      assertThat(serves(again, "/version") && again.getSession().getLocalCertificates() != null)
          .isFalse();
    }
    for (Socket socket : talking) {
      assertThat(serves(socket, "/version")).isFalse();
    }
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> listening.stream().allMatch(CertificateLapseTest::hasEnded));
    for (Socket socket : unaffected) {
      assertThat(serves(socket, "/version")).isTrue();
    }
  }

  private static SSLSocket served(SSLSocket socket, String path) throws IOException {
    assertThat(serves(socket, path)).isTrue();
    return socket;
  }

  @Test
  void aRenewedCopyOfARootKeepsItsClientsConnected() throws Exception {
    var authority = new TestAuthority("clients", soon);
    TestNode node =
        start(
            Files.readString(authority.file(root))
                + TestAuthority.pem(authority.renewedUntil(late)));
    SSLContext client = tls.authority.showing(root, authority.issue());
    Socket open = served(connect(client, "TLSv1.3", node.api().getPort()), "/version");
    tls.cluster.addresses().moveClock("n0", Duration.ofMinutes(31));
    assertThat(serves(open, "/version")).isTrue();
  }

  @Test
  void anExpiryLeadsToFullHandshakesSoThatClientsCanPresentNewCertificates() throws Exception {
    int port = start("").api().getPort();
    SSLContext expiring = tls.authority.showing(root, tls.authority.issueUntil(soon));
    assertThat(serves(connect(expiring, "TLSv1.2", port), "/version")).isTrue();
    tls.cluster.addresses().moveClock("n0", Duration.ofMinutes(31));
    // A resumed handshake would succeed, and only the request after it would fail.
    assertThatThrownBy(connect(expiring, "TLSv1.2", port)::startHandshake)
        .isInstanceOf(IOException.class);
  }

  @Test
  void aMemberDoesNotStartUnderAnExpiredRoot() throws Exception {
    Files.writeString(
        trusted, TestAuthority.pem(tls.authority.renewedUntil(Instant.now().minusSeconds(60))));
    assertThatThrownBy(() -> NodeTls.open(tls.directory("n0")))
        .hasMessageContaining("leads to a CA in ca.crt that expired");
  }

  @Test
  void theMetricsShowTheEndOfAnAuthorityAndOfItsClients() throws Exception {
    var authority = new TestAuthority("clients", soon);
    TestNode node = start(Files.readString(authority.file(root)));
    double end = (double) soon.getEpochSecond();
    try (var http = TlsFixture.http(tls.authority.showing(root, authority.issue()))) {
      assertThat(TlsFixture.get(http, node.api().resolve("/metrics")).body())
          .contains(
              "raft_tls_authority_not_after_seconds{file=\"ca.crt\"} " + end,
              "raft_tls_client_certificate_not_after_seconds " + end,
              "raft_tls_client_certificate_remaining_ratio 0.0");
    }
  }
}
