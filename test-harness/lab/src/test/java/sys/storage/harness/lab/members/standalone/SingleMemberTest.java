package sys.storage.harness.lab.members.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.FreePorts;

/** {@code bin/raft-node --single}, started in a folder of the user. */
@Tag("long")
final class SingleMemberTest {

  private static final String READY = "the store is ready";

  private final Path folder;
  private final int clientPort = FreePorts.next();
  private final int etcdPort = FreePorts.next();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Process> started = new ArrayList<>();

  SingleMemberTest(@TempDir Path directory) throws IOException {
    folder = Files.createDirectory(directory.resolve("my project"));
  }

  @AfterEach
  void killMembers() throws InterruptedException {
    for (Process member : started) {
      member.destroyForcibly().waitFor();
    }
  }

  @Test
  void bothApisServeAtOnceAndARestartKeepsTheData() throws Exception {
    start(READY, Map.of(), "--single");
    assertThat(send("POST", etcdPort, "/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"dg==\"}"))
        .contains("revision");
    assertThat(send("GET", clientPort, "/kv/k", "")).contains("\"value\":\"v\"");
    assertThat(send("POST", etcdPort, "/v3/cluster/member/list", "{}"))
        .contains("http://localhost:" + etcdPort);
    assertThat(output()).contains("listens on 127.0.0.1");
    assertThat(folder.resolve("raft-data/metadata.json")).exists();

    killMembers();
    start(READY, Map.of(), "--single");
    assertThat(send("GET", clientPort, "/kv/k", "")).contains("\"value\":\"v\"");
  }

  @Test
  void flagsAndVariablesOverrideTheDefaults() throws Exception {
    start(READY, Map.of("RAFT_DATA_DIR", "elsewhere"), "--single", "--name=127.0.0.1");
    assertThat(folder.resolve("elsewhere/metadata.json")).content().contains("127.0.0.1");
    assertThat(folder.resolve("raft-data")).doesNotExist();
  }

  @Test
  void withoutTheFlagABlankMemberCreatesNoCluster() throws Exception {
    start(
        " listens on ",
        Map.of("RAFT_SINGLE", "true"),
        "--name=localhost",
        "--bind-address=127.0.0.1",
        "--data-dir=raft-data");
    assertThat(output()).contains("RAFT_SINGLE is unknown");
    assertThat(send("GET", clientPort, "/health/ready", "")).contains("blank");
  }

  private void start(String awaitedLine, Map<String, String> variables, String... flags)
      throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                System.getProperty("project.root") + "/bin/raft-node",
                "--client-port=" + clientPort,
                "--etcd-port=" + etcdPort,
                "--peer-port=" + FreePorts.next(),
                "--admin-port=" + FreePorts.next()));
    command.addAll(List.of(flags));
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.redirectOutput(folder.resolve("member.log").toFile()).environment().putAll(variables);
    Process member = builder.start();
    started.add(member);
    await(awaitedLine)
        .atMost(Duration.ofSeconds(60))
        .until(() -> !member.isAlive() || output().contains(awaitedLine));
    assertThat(output()).contains(awaitedLine);
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("member.log"));
  }

  private String send(String method, int port, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
