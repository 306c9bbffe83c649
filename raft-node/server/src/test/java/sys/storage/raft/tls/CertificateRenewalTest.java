package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;
import static sys.storage.raft.tls.CertificateDirectories.HOST;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.server.testing.RealNode;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;
import sys.storage.raft.tls.CertificateDirectories.Defect;
import sys.storage.raft.tls.CertificateDirectories.Usable;

/** A real member goes through a generated sequence of good and bad renewals. */
@Tag("slow")
class CertificateRenewalTest {

  private static final Duration START = Duration.ofSeconds(30);
  private static final String SECRET = "a-secret-of-the-admin-port";
  private static final Duration RELOAD = Duration.ofSeconds(10);

  private final CertificateDirectories directories = new CertificateDirectories(TestSeed.VALUE);
  private final MemberLauncher ports = MemberLauncher.onFreePorts();
  private final int etcdPort = FreePorts.next();
  private final Path home;
  private final Path directory;
  private final Path root;

  CertificateRenewalTest(@TempDir Path home) throws Exception {
    this.home = home;
    this.directory = home.resolve("tls");
    this.root = Files.writeString(home.resolve("root.pem"), directories.root());
  }

  @Test
  void aMemberServesTheNewestUsableFilesAndReportsTheOthers() throws Exception {
    var random = new Random(TestSeed.VALUE);
    List<Defect> defects = Arrays.asList(Defect.values());
    Collections.shuffle(defects, random);
    directories.write(directory, directories.tidy());
    Usable newest = directories.usable();
    try (RealNode member = start()) {
      bootstrap();
      awaitEtcdPort();
      renew(member, newest);
      for (Defect defect : defects) {
        int logged = member.output().length();
        directories.write(directory, directories.with(defect));
        awaitReport(member, defect, logged);
        assertServes(newest);
        // An administrator either puts the previous files back, or issues new ones.
        newest = random.nextInt(3) == 0 ? newest : directories.usable();
        renew(member, newest);
      }
      member.kill();
    }
    try (RealNode _ = start()) {
      awaitEtcdPort();
      assertServes(newest);
    }
  }

  private RealNode start() throws IOException {
    var variables =
        Map.of(
            "RAFT_TLS_DIR",
            directory.toString(),
            "RAFT_ETCD_PORT",
            Integer.toString(etcdPort),
            "RAFT_ADMIN_SECRETS",
            Files.writeString(home.resolve("secrets"), SECRET).toString());
    return RealNode.start(1, home, ports, "", variables);
  }

  private void bootstrap() throws IOException {
    try (HttpClient http = TlsFixture.http(Authorities.trust(root))) {
      var admin =
          new AdminClient(
              http,
              URI.create("https://" + HOST + ":" + ports.adminPort()),
              START,
              AdminSecrets.of(SECRET));
      await().atMost(START).until(() -> admin.status(false) instanceof Answer.Ok<NodeStatus>);
      ok(
          admin.bootstrap(
              new AdminRequest.Bootstrap(TestCluster.ID, 1, ok(admin.status(false)).member())));
    }
  }

  private void awaitEtcdPort() {
    await()
        .atMost(START)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> get(etcdPort, "/version").contains("etcdserver"));
  }

  private void renew(RealNode member, Usable next) throws IOException {
    directories.write(directory, next.files());
    try {
      await()
          .atMost(RELOAD)
          .pollInterval(Duration.ofMillis(300))
          .untilAsserted(() -> {
            assertServes(next);
            assertThat(refusals()).isEmpty();
            assertThat(get(ports.adminPort(), "/admin/status")).doesNotContain("fileProblem");
          });
    } catch (Exception | AssertionError e) {
      throw new AssertionError(member.output(), e);
    }
  }

  private void awaitReport(RealNode member, Defect defect, int logged) {
    String file = directory.resolve(defect.file) + " ";
    await(defect.name())
        .atMost(RELOAD)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> {
          assertThat(member.output().substring(logged)).contains("rejected: " + file);
          assertThat(refusals())
              .singleElement()
              .asString()
              .contains("file=\"%s\",reason=\"%s\"".formatted(defect.file, defect.reason));
          assertThat(get(ports.adminPort(), "/admin/status")).contains("\"fileProblem\":\"" + file);
        });
  }

  private void assertServes(Usable files) throws IOException {
    for (int port : List.of(ports.clientPort(), ports.adminPort(), etcdPort)) {
      assertThat(served(root, port)).isEqualTo(files.certificate());
    }
  }

  private List<String> refusals() throws Exception {
    return get(ports.clientPort(), "/metrics")
        .lines()
        .filter(it -> it.startsWith("raft_file_refused") && !it.endsWith(" 0.0"))
        .toList();
  }

  private String get(int port, String path) throws Exception {
    try (HttpClient http = TlsFixture.http(Authorities.trust(root))) {
      var request =
          HttpRequest.newBuilder(URI.create("https://%s:%d%s".formatted(HOST, port, path)))
              .timeout(START);
      if (port == ports.adminPort()) {
        request.header(AdminSecrets.HEADER, AdminSecrets.SCHEME + " " + SECRET);
      }
      return http.send(request.build(), BodyHandlers.ofString()).body();
    }
  }

  /** Returns the certificate that a new client gets, which trusts only the root. */
  static Certificate served(Path root, int port) throws IOException {
    try (var socket =
        (SSLSocket) Authorities.trust(root).getSocketFactory().createSocket(HOST, port)) {
      socket.setSoTimeout(120_000);
      socket.startHandshake();
      return socket.getSession().getPeerCertificates()[0];
    }
  }
}
