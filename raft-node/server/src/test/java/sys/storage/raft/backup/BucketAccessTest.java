package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.store.MemoryBucket;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.tls.TestAuthority;

/** The ways to reach a bucket. Only a real process has its own environment variables. */
@Tag("long")
class BucketAccessTest {

  private final Path directory;

  BucketAccessTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private String backUp(TestCluster cluster, String endpoint, Map<String, String> environment)
      throws Exception {
    var command =
        BackupProgram.backupProcess(cluster, "--store=s3://backups", "--s3-endpoint=" + endpoint);
    command.environment().clear();
    command
        .environment()
        .putAll(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret"));
    command.environment().putAll(environment);
    Process backup = command.start();
    String output = new String(backup.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return "exit %d: %s".formatted(backup.waitFor(), output);
  }

  @Test
  void aBucketWithAPrivateAuthorityNeedsItsCertificate() throws Exception {
    var authority = new TestAuthority("private");
    try (var cluster = TestCluster.of(directory.resolve("data"), 1);
        var bucket =
            MemoryBucket.with(authority.showing(directory, authority.issue("localhost")))) {
      String endpoint = "https://localhost:" + bucket.endpoint().getPort();

      assertThat(backUp(cluster, endpoint, Map.of("RAFT_S3_CA", directory + "/missing")))
          .startsWith("exit 1")
          .contains("add ca.crt to the credentials Secret");
      assertThat(
              backUp(cluster, endpoint, Map.of("RAFT_S3_CA", authority.file(directory).toString())))
          .startsWith("exit 0");
    }
  }

  @Test
  void aCredentialAgentThatDoesNotAnswerIsNamed() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 1);
        var bucket = new MemoryBucket()) {
      URI stopped;
      try (var agent = new MemoryBucket()) {
        stopped = agent.endpoint();
      }
      assertThat(
              backUp(
                  cluster,
                  bucket.endpoint().toString(),
                  Map.of(
                      "AWS_ACCESS_KEY_ID",
                      "",
                      "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                      stopped.toString())))
          .startsWith("exit 1")
          .contains("credential agent");
    }
  }

  @Test
  void everyAddressOfAHostIsTried() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 1);
        var bucket = new MemoryBucket()) {
      // The bucket listens only on the second address.
      Path hosts =
          Files.writeString(
              directory.resolve("hosts"), "127.0.0.2 bucket.test\n127.0.0.1 bucket.test\n");

      assertThat(
              backUp(
                  cluster,
                  "http://bucket.test:" + bucket.endpoint().getPort(),
                  Map.of("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts)))
          .startsWith("exit 0");
      assertThat(backUp(cluster, "localhost", Map.of()))
          .startsWith("exit 2")
          .contains("must be a URL");
    }
  }

  @Test
  void aBucketIsReachedThroughTheProxyOfTheEnvironment() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 1);
        var proxy = new MemoryBucket();
        var other = new MemoryBucket()) {
      assertThat(
              backUp(
                  cluster,
                  other.endpoint().toString(),
                  Map.of("HTTP_PROXY", proxy.endpoint().toString())))
          .startsWith("exit 0");

      assertThat(proxy.names()).contains("demo-11111111/first.json");
      assertThat(other.names()).isEmpty();
    }
  }
}
