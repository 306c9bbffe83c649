package sys.storage.raftcluster.operator.process.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.MemberTlsSettings;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.Pki;
import sys.storage.raftcluster.operator.tls.TrustStores;

/** The operator calls members of its clusters alone, by TLS where they have a certificate. */
class HttpAdminClientsTest {

  private static final String LOOPBACK = "127.0.0.1";
  private static final String HOST = "demo-0.demo-peers.default.svc";
  private final MemberKeyMaterial files = Pki.files(Instant.now(), "*.demo-peers.default.svc");

  private Optional<HttpServer> server = Optional.empty();

  @AfterEach
  void stop() {
    server.ifPresent(it -> it.stop(0));
  }

  private int serve(HttpServer made) {
    server = Optional.of(made);
    made.createContext(
        "/admin/status",
        exchange -> {
          try (exchange) {
            byte[] body = Json.MAPPER.writeValueAsBytes(status());
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    made.start();
    return made.getAddress().getPort();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "401 | {\"type\":\"unauthorized\",\"title\":\"t\",\"status\":401,\"detail\":\"d\"} | true",
        "401 | please sign in | false",
        "200 | <html>a proxy</html> | false",
        "404 | {\"type\":\"about:blank\",\"title\":\"t\",\"status\":404,\"detail\":\"d\"} | false"
      })
  void anAddressIsCheckedWithoutTheSecret(int status, String body, boolean member)
      throws IOException {
    var sawSecret = new CopyOnWriteArrayList<Boolean>();
    HttpServer made = HttpServer.create(address(), 0);
    server = Optional.of(made);
    made.createContext(
        "/",
        exchange -> {
          try (exchange) {
            sawSecret.add(exchange.getRequestHeaders().containsKey(AdminSecrets.HEADER));
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    made.start();

    try (var nodes = new HttpAdminClients(made.getAddress().getPort())) {
      AdminClients withSecret = nodes.with(AdminSecrets.of("s".repeat(32)));
      Optional<String> reason =
          await("an answer")
              .until(
                  () -> withSecret.whyNoMemberAt(LOOPBACK),
                  it -> !it.orElse("").contains("TimeoutException"));

      assertThat(reason.isEmpty()).isEqualTo(member);
      assertThat(sawSecret).containsOnly(false);
    }
  }

  /** A member that asks its callers for a certificate. */
  private int serveOverTls(MemberKeyMaterial files) throws IOException, GeneralSecurityException {
    SSLContext context = context(files);
    HttpsServer made = HttpsServer.create(address(), 0);
    made.setHttpsConfigurator(
        new HttpsConfigurator(context) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters wanted = context.getDefaultSSLParameters();
            wanted.setNeedClientAuth(true);
            parameters.setSSLParameters(wanted);
          }
        });
    return serve(made);
  }

  private static InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0);
  }

  private static SSLContext context(MemberKeyMaterial files)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setKeyEntry(
        "member", files.key(), new char[0], files.chain().toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(TrustStores.of(files.authorities()));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static NodeStatus status() {
    return new NodeStatusBuilder(new Member("demo-0", new UUID(0, 1)), NodeStatus.BLANK, "blank")
        .build();
  }

  private static Answer<NodeStatus> ask(int port, MemberTlsSettings access) {
    try (var nodes = new HttpAdminClients(port)) {
      return await("an answer or a failure other than a timeout")
          .until(() -> nodes.over(access).at(LOOPBACK).status(false), answer -> !timedOut(answer));
    }
  }

  /** On a busy machine, the first TLS handshake can exceed the operator's time limit. */
  private static boolean timedOut(Answer<NodeStatus> answer) {
    return answer instanceof Answer.Unreachable<NodeStatus>(String reason)
        && reason.contains("TimeoutException");
  }

  private static MemberTlsSettings access(String host, MemberKeyMaterial trusted) {
    return new MemberTlsSettings(
        Map.of(LOOPBACK, host), trusted.authorities(), Optional.of(trusted));
  }

  @Test
  void aMemberWithACertificateIsCalledByAddressAndTrustedByName()
      throws IOException, GeneralSecurityException {
    int port = serveOverTls(files);
    assertThat(ask(port, access(HOST, files))).isInstanceOf(Answer.Ok.class);
  }

  @Test
  void aCertificateForAnotherHostIsRefused() throws IOException, GeneralSecurityException {
    int port = serveOverTls(files);
    assertThat(ask(port, access("demo-0.other-peers.default.svc", files)))
        .isInstanceOfSatisfying(
            Answer.Unreachable.class,
            unreachable ->
                assertThat(unreachable.reason()).contains("demo-0.other-peers.default.svc"));
  }

  @Test
  void theAuthorityOfAnotherClusterIsNotTrusted() throws IOException, GeneralSecurityException {
    int port = serveOverTls(files);
    MemberKeyMaterial other = Pki.files(Instant.now(), "*.demo-peers.default.svc");
    assertThat(ask(port, access(HOST, other))).isInstanceOf(Answer.Unreachable.class);
  }

  @Test
  void aMemberWithoutACertificateIsAskedInPlainText() throws IOException {
    int port = serve(HttpServer.create(address(), 0));
    assertThat(ask(port, MemberTlsSettings.PLAIN)).isInstanceOf(Answer.Ok.class);
    assertThat(
            ask(
                port,
                new MemberTlsSettings(
                    Map.of("10.0.0.1", HOST), files.authorities(), Optional.of(files))))
        .as("another pod has one")
        .isInstanceOf(Answer.Ok.class);
  }

  @Test
  void aConnectionThatWasVerifiedForOneClusterServesNoOther()
      throws IOException, GeneralSecurityException {
    MemberKeyMaterial other = Pki.files(Instant.now(), "*.demo-peers.default.svc");
    try (var nodes = new HttpAdminClients(serveOverTls(files))) {
      awaitAnswer(nodes.over(access(HOST, files)));
      for (MemberTlsSettings stranger :
          List.of(access(HOST, other), access("other-0.other-peers.default.svc", files))) {
        assertThat(nodes.over(stranger).at(LOOPBACK).status(false))
            .isInstanceOf(Answer.Unreachable.class);
      }
    }
  }

  @Test
  void aMemberIsReachedAtAnAddressThatAnotherClusterHasJustUsed()
      throws IOException, GeneralSecurityException {
    MemberKeyMaterial other = Pki.files(Instant.now(), "*.demo-peers.default.svc");
    try (var nodes = new HttpAdminClients(serveOverTls(files))) {
      var _ = nodes.over(access(HOST, other)).at(LOOPBACK).status(false);
      awaitAnswer(nodes.over(access(HOST, files)));
    }
  }

  private static void awaitAnswer(AdminClients cluster) {
    await("an answer").until(() -> cluster.at(LOOPBACK).status(false) instanceof Answer.Ok);
  }
}
