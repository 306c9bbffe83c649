package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.encryption.TestKey;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** {@code raft-node backup} and {@code raft-node send-backup}, on a volume. */
class BackupTest {

  private static final UUID NEW = UUID.fromString("99999999-2222-3333-4444-555555555555");

  private final Path directory;
  private final Path store;
  private final BackupProgram program;

  BackupTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.program = new BackupProgram(directory);
    this.store = program.store();
  }

  private String send(int expected, TestNode to, String backup, String... options)
      throws IOException {
    var words =
        new ArrayList<>(
            List.of(
                "send-backup",
                "--backup=" + backup,
                "--member=" + to.adminUri(),
                "--member-name=" + to.id().name(),
                "--incarnation=" + to.id().incarnation(),
                "--cluster-id=" + NEW,
                "--operator-epoch=3"));
    words.addAll(List.of(options));
    return program.run(expected, words);
  }

  private static void write(TestNode node, String key) throws Exception {
    assertThat(Http.put(node.api().resolve("/kv/" + key), "v").statusCode()).isEqualTo(200);
  }

  private static int read(TestNode node, String key) throws Exception {
    return Http.get(node.api().resolve("/kv/" + key)).statusCode();
  }

  private static NodeStatus status(TestNode node) {
    return ok(node.admin().status(false));
  }

  @Test
  void aBackupFromAFollowerFoundsANewCluster() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 3)) {
      TestNode leader = cluster.leader();
      write(leader, "k");
      long revision = status(leader).revision();

      JsonNode made = Json.MAPPER.readTree(program.backup(0, cluster, "monday", "1"));

      String name = made.path("name").asText();
      assertThat(name).isEqualTo("demo-11111111/monday");
      assertThat(made.path("revision").asLong()).isEqualTo(revision);
      assertThat(made.path("member").asText()).isNotEqualTo(leader.id().name());
      assertThat(store.resolve(name + ".snapshot")).hasSize(made.path("sizeBytes").asLong());

      write(leader, "later");
      Path disk = directory.resolve("new");
      var addresses = new TestNode.Addresses();
      try (TestNode blank = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        send(0, blank, name);
      }
      try (TestNode restored = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        await().atMost(PATIENCE).until(() -> status(restored).isLeader());
        assertThat(status(restored).clusterId()).contains(NEW);
        assertThat(status(restored).operatorEpoch()).isEqualTo(3);
        assertThat(read(restored, "k")).isEqualTo(200);
        assertThat(read(restored, "later")).isEqualTo(404);
        assertThat(status(restored).revision()).isGreaterThan(revision + 1);
        send(0, restored, name); // Whoever was killed before it could tell begins again.
      }
    }
  }

  @Test
  void aRestoreWithAKeyNamesAFileThatWasNotEncrypted() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        TestNode blank =
            TestNode.start(
                "n9", directory.resolve("new"), TestNode.options(), new TestNode.Addresses())) {
      program.backup(0, cluster, "monday", "1");
      Path key = Files.writeString(directory.resolve("key.txt"), TestKey.generate().text());
      assertThat(send(0, blank, "demo-11111111/monday", "--key-file=" + key))
          .contains("demo-11111111/monday was not encrypted");
    }
  }

  @Test
  void theRateLimitsHowFastTheMemberWritesItsSnapshot() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      TestNode member = cluster.leader();
      for (String key : List.of("a", "b", "c", "d")) {
        var answer = Http.put(member.api().resolve("/kv/" + key), "v".repeat(512 << 10));
        assertThat(answer.statusCode()).isEqualTo(200);
      }
      long begin = System.nanoTime();

      var offer = Http.postJson(member.adminUri().resolve("/admin/backup?rate=1"), "");

      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofSeconds(1));
      assertThat(Json.MAPPER.readTree(offer.body()).path("sizeBytes").asLong())
          .isGreaterThan(2 << 20);
      assertThat(Http.postJson(member.adminUri().resolve("/admin/backup?rate=fast"), "").body())
          .contains("rate 'fast' is not a non-negative integer");
    }
  }

  @Test
  void anOrderIsCarriedOutOnce() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      write(cluster.leader(), "k");
      String made = program.backup(0, cluster, "monday", "1");
      write(cluster.leader(), "later");

      assertThat(program.backup(0, cluster, "monday", "1")).isEqualTo(made);
      assertThat(program.backup(1, cluster, "monday", "2"))
          .contains("demo-11111111/monday already exists in", "choose another name");
    }
  }

  @Test
  void aDamagedBackupAndANodeWithDataAreLeftAlone() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      write(cluster.leader(), "k");
      String name =
          Json.MAPPER.readTree(program.backup(0, cluster, "monday", "1")).path("name").asText();
      assertThat(send(1, cluster.leader(), name)).contains("n0 belongs to cluster");

      Path file = store.resolve(name + ".snapshot");
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 2]++;
      Files.write(file, bytes);
      try (TestNode blank =
          TestNode.start(
              "n9", directory.resolve("new"), TestNode.options(), new TestNode.Addresses())) {
        assertThat(send(1, blank, name)).contains("is damaged: the checksum of part 1 has changed");
        assertThat(send(1, blank, "demo-11111111/tuesday"))
            .contains("there is no backup demo-11111111/tuesday");
        assertThat(status(blank).clusterId()).isEqualTo(Optional.empty());
      }
    }
  }

  @Test
  void aRestorationThatWasEndedHalfwayLeavesABlankNode() throws Exception {
    Path disk = directory.resolve("new");
    var addresses = new TestNode.Addresses();
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      write(cluster.leader(), "k");
      String name =
          Json.MAPPER.readTree(program.backup(0, cluster, "monday", "1")).path("name").asText();
      try (TestNode blank = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        send(0, blank, name);
      }
      // As it was before the last step, which makes the directory one of a cluster.
      Path metadata = disk.resolve("metadata.json");
      try (TestNode other =
          TestNode.start(
              "n9", directory.resolve("other"), TestNode.options(), new TestNode.Addresses())) {
        assertThat(status(other).clusterId()).isEmpty();
      }
      Files.copy(
          directory.resolve("other/metadata.json"), metadata, StandardCopyOption.REPLACE_EXISTING);
      try (var files = Files.list(disk.resolve("log"))) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      try (TestNode blank = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        assertThat(status(blank).clusterId()).isEmpty();
        send(0, blank, name);
      }
      try (TestNode restored = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        await().atMost(PATIENCE).until(() -> status(restored).isLeader());
        assertThat(read(restored, "k")).isEqualTo(200);
      }
    }
  }
}
