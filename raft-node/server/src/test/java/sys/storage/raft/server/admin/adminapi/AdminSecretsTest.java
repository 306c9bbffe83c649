package sys.storage.raft.server.admin.adminapi;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Route;
import sys.storage.raft.server.testing.TestCluster;

/** The admin API answers who names its secret, and nobody else. */
class AdminSecretsTest {

  private static final String FIRST = "0123456789abcdef-first";
  private static final String SECOND = "0123456789abcdef-second";

  private final Path file;
  private final Path directory;

  AdminSecretsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.file = Files.writeString(directory.resolve("secrets"), FIRST + "\n");
  }

  private TestCluster cluster(int voters) throws IOException {
    var cluster = new TestCluster(directory);
    cluster.addresses().askForSecrets(file, AdminSecrets.of(FIRST));
    cluster.grow(voters);
    return cluster;
  }

  private static HttpResponse<String> status(TestNode node, String secret) throws Exception {
    return Http.get(node.adminUri().resolve("/admin/status"), "Authorization", "Bearer " + secret);
  }

  /** Also what is not there: a route that is new is closed before it is written. */
  @Test
  void whateverIsAskedNeedsTheSecret() throws Exception {
    try (var cluster = cluster(1)) {
      URI admin = cluster.node("n0").adminUri();
      List<Route> routes = Route.ofAdministrators(cluster.node("n0"));
      assertThat(routes)
          .containsAll(
              AdminBadInputTest.ALL_CALLS.stream()
                  .map(call -> new Route("POST", "/admin/" + call))
                  .toList());
      for (Route route : routes) {
        assertRefused(route.ask(TestNode.HTTP, admin));
      }
      for (String path :
          List.of("/admin/status", "/admin/state-hashes", "/admin/faults", "/nothing", "/")) {
        for (String method : List.of("GET", "POST", "PUT", "DELETE", "OPTIONS")) {
          assertRefused(Http.send(admin.resolve(path), method, ""));
        }
      }
      assertRefused(Http.postJson(admin.resolve("/admin/unsafe/peers"), "{}"));
      assertThat(ok(cluster.node("n0").admin().status(false)).isLeader()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Bearer",
        "Bearer ",
        "Bearer 0123456789abcdef-firs",
        "Bearer 0123456789abcdef-firstt",
        "Basic 0123456789abcdef-first",
        "0123456789abcdef-first"
      })
  void anAlmostCorrectSecretIsRefused(String header) throws Exception {
    try (var cluster = cluster(1)) {
      assertRefused(
          Http.get(
              cluster.node("n0").adminUri().resolve("/admin/status"), "Authorization", header));
    }
  }

  private static void assertRefused(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as("%s", answer.request()).isEqualTo(401);
    assertThat(answer.headers().firstValue("WWW-Authenticate")).contains("Bearer");
    assertThat(answer.body()).contains("unauthorized").doesNotContain(FIRST);
  }

  /** The leader raises the level when it has read it from each member. */
  @Test
  void membersAskEachOtherWithTheSecret() throws Exception {
    Files.writeString(file, SECOND + "\n" + FIRST);
    try (var cluster = cluster(2)) {
      await()
          .atMost(PATIENCE)
          .until(() ->
              ok(cluster.leader().admin().status(false)).featureLevel().orElseThrow().present()
                  == FeatureLevel.HIGHEST);
    }
  }

  @Test
  void aSecretIsReplacedWhileTheNodeRuns() throws Exception {
    try (var cluster = cluster(1)) {
      TestNode node = cluster.node("n0");
      assertThat(status(node, SECOND).statusCode()).isEqualTo(401);

      Files.writeString(file, SECOND + "\n" + FIRST);
      assertThat(status(node, FIRST).statusCode()).isEqualTo(200);
      assertThat(status(node, SECOND).statusCode()).isEqualTo(200);

      Files.writeString(file, SECOND);
      assertThat(status(node, FIRST).statusCode()).isEqualTo(401);
      for (String broken : List.of("", "short", "\u00e4".repeat(20))) {
        Files.writeString(file, broken);
        assertThat(status(node, SECOND).statusCode()).isEqualTo(200);
      }
      Files.delete(file);
      assertThat(status(node, SECOND).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aPipeIsReadOnceAtTheStart() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process writer = new ProcessBuilder("cp", file.toString(), pipe.toString()).start();
    try (var authenticator = new AdminAuthenticator(Optional.of(pipe), Optional.empty())) {
      assertThat(authenticator.secrets().values()).containsExactly(FIRST);
    } finally {
      writer.destroy();
    }
  }

  @Test
  void aNodeWhoseSecretHasNotComeYetIsClosed() throws Exception {
    Files.delete(file);
    var cluster = new TestCluster(directory);
    cluster.addresses().askForSecrets(file, AdminSecrets.of(FIRST));
    try (cluster) {
      TestNode node = cluster.start("n0");
      HttpResponse<String> answer = status(node, FIRST);
      assertThat(answer.statusCode()).isEqualTo(401);
      assertThat(answer.body()).contains("closed", file.toString());

      Files.writeString(file, FIRST);
      assertThat(status(node, FIRST).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aFileThatIsLargerThanTheHeapIsReportedUntilItIsReplaced() throws Exception {
    try (var cluster = cluster(1);
        var sparse = new RandomAccessFile(file.toFile(), "rw")) {
      TestNode node = cluster.node("n0");
      sparse.setLength(3L << 30);
      await()
          .atMost(PATIENCE)
          .until(() -> status(node, FIRST).body().contains(file + " cannot be read"));
      assertThat(Http.get(node.api().resolve("/metrics")).body())
          .contains("raft_file_refused{file=\"admin-secrets\",reason=\"unreadable\"} 1");

      Files.writeString(file, FIRST);
      await().atMost(PATIENCE).until(() -> ok(node.admin().status(false)).fileProblem().isEmpty());
    }
  }
}
