package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Json;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** {@code raft-node try-backup}: what is good passes, and nothing else does. */
class TryBackupTest {

  private final Path directory;
  private final BackupProgram program;

  TryBackupTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.program = new BackupProgram(directory);
  }

  private String backup(TestCluster cluster, String key) throws Exception {
    assertThat(Http.put(cluster.leader().api().resolve("/kv/" + key), "v").statusCode())
        .isEqualTo(200);
    return Json.MAPPER.readTree(program.backup(0, cluster, key, key)).path("name").asText();
  }

  private JsonNode tried(int expected, String backup) throws IOException {
    String left =
        program.run(
            expected, List.of("try-backup", "--backup=" + backup, "--work-dir=" + directory));
    assertThat(directory).isDirectoryNotContaining("glob:**/trial-member*");
    return Json.MAPPER.readTree(left);
  }

  private ObjectNode manifest(String backup) throws IOException {
    return (ObjectNode) Json.MAPPER.readTree(file(backup, ".json").toFile());
  }

  private Path file(String backup, String suffix) {
    return program.store().resolve(backup + suffix);
  }

  @Test
  void aBackupIsComparedWithTheStateOfItsMember() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 3)) {
      String first = backup(cluster, "first");
      String second = backup(cluster, "second");

      JsonNode good = tried(0, second);
      assertThat(good.path("good").asBoolean()).isTrue();
      assertThat(good.path("text").asText())
          .contains("with 2 keys, matching what was recorded when the backup was taken");

      ObjectNode other = manifest(second);
      other.set("stateHash", manifest(first).path("stateHash"));
      Files.write(file(second, ".json"), Json.MAPPER.writeValueAsBytes(other));
      JsonNode mixed = tried(1, second);
      assertThat(mixed.path("good").asBoolean(true)).isFalse();
      assertThat(mixed.path("text").asText()).contains("does not match the keys, leases or users");

      other.remove("stateHash"); // As earlier releases wrote it.
      Files.write(file(second, ".json"), Json.MAPPER.writeValueAsBytes(other));
      assertThat(tried(0, second).path("text").asText())
          .contains("the checksums are correct, and the backup has no other recorded data");
    }
  }

  @Test
  void aFlippedBitAndAMissingFileAreFound() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      String name = backup(cluster, "first");
      Path state = file(name, ".snapshot");
      byte[] bytes = Files.readAllBytes(state);
      bytes[bytes.length / 3] ^= 1;
      Files.write(state, bytes);
      assertThat(tried(1, name).path("text").asText())
          .contains("the checksum of part 1 has changed");

      Files.delete(state);
      assertThat(tried(1, name).path("text").asText()).contains("there is no backup " + name);
    }
  }

  @Test
  void aStoreThatIsAwaySaysNothingAboutTheBackup() throws IOException {
    Path away = directory.resolve("away");
    assertThat(program.run(1, List.of("try-backup", "--store=" + away, "--backup=demo-1/first")))
        .isEqualTo(away + ": no such directory");
  }

  @Test
  void aFileWithoutAManifestIsReportedWithItsOwnRevision() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      assertThat(tried(0, backup(cluster, "first") + ".snapshot").path("text").asText())
          .startsWith("etcd revision 2 with 1 key");
    }
  }

  @Test
  void trialsShareAWorkingDirectoryAndDeleteWhatAKilledOneLeft() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        var threads = Executors.newCachedThreadPool()) {
      List<String> words =
          List.of("try-backup", "--backup=" + backup(cluster, "first"), "--work-dir=" + directory);
      Files.createDirectories(directory.resolve("trial-member-1/data"));
      Files.createFile(directory.resolve("trial-member-1/lock"));
      Callable<String> trial = () -> program.run(0, words);

      for (Future<String> result : threads.invokeAll(List.of(trial, trial, trial))) {
        result.get();
      }

      assertThat(directory).isDirectoryNotContaining("glob:**/trial-member*");
    }
  }
}
