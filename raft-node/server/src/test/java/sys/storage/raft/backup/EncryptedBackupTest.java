package sys.storage.raft.backup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import sys.storage.raft.backup.encryption.TestKey;
import sys.storage.raft.client.Json;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** The commands that write and read backups, with keys. */
class EncryptedBackupTest {

  private final TestKey key = TestKey.generate();
  private final TestKey offline = TestKey.generate();
  private final Path directory;
  private final BackupProgram program;
  private final TestCluster cluster;

  EncryptedBackupTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.program = new BackupProgram(directory);
    this.cluster = TestCluster.of(directory.resolve("data"), 1);
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  private String flag(TestKey content) throws IOException {
    return "--key-file="
        + Files.writeString(directory.resolve(content.recipient()), content.text());
  }

  private String backUp() throws Exception {
    assertThat(
            Http.put(cluster.leader().api().resolve("/kv/known-name"), "known-value").statusCode())
        .isEqualTo(200);
    String result =
        program.backup(
            0, cluster, "first", "first", flag(key), "--recipient=" + offline.recipient());
    return Json.MAPPER.readTree(result).path("name").asText();
  }

  private String tried(int expected, String backup, String... flags) throws IOException {
    var words =
        new ArrayList<>(List.of("try-backup", "--backup=" + backup, "--work-dir=" + directory));
    words.addAll(List.of(flags));
    return program.run(expected, words);
  }

  private static String run(int expected, String... words) {
    var said = new StringWriter();
    CommandLine command = Main.commandLine(words);
    BackupCommands.addTo(command, words);
    command.setErr(new PrintWriter(said, true)).setOut(new PrintWriter(said, true));
    assertThat(command.execute(words)).as(said.toString()).isEqualTo(expected);
    return said.toString();
  }

  @Test
  void aDrillTellsAMissingKeyAndAWrongKeyFromDamage() throws Exception {
    String name = backUp();

    assertThat(tried(0, name, flag(key))).contains("\"good\":true");
    assertThat(tried(0, name + ".snapshot", flag(offline))).contains("\"good\":true");
    assertThat(tried(1, name)).startsWith(name).contains("no key was given");
    assertThat(tried(1, name, flag(TestKey.generate()))).startsWith(name).contains("no key in");

    Path data = program.store().resolve(name + ".snapshot");
    byte[] bytes = Files.readAllBytes(data);
    bytes[40] ^= 1;
    Files.write(data, bytes);
    assertThat(tried(1, name, flag(offline))).contains("\"good\":false", "is damaged");
  }

  @Test
  void everyReaderOpensABackupWithTheOfflineKeyAndLeavesNoPlainCopy() throws Exception {
    String name = backUp();
    String data = program.store().resolve(name + ".snapshot").toString();
    Path exported = Files.createDirectory(directory.resolve("export")).resolve("etcd.db");

    assertThat(
            run(
                0,
                "read-backup",
                "--store=" + program.store(),
                "--backup=" + name,
                flag(offline),
                "known-name"))
        .isEqualTo("known-value\n");
    assertThat(run(1, "export", data, exported.toString())).contains("no key was given");
    assertThat(run(0, "export", flag(offline), data, exported.toString())).contains("1 keys");
    assertThat(requireNonNull(exported.getParent()).toFile().list()).containsExactly("etcd.db");
    assertThat(
            run(
                0,
                "restore",
                flag(offline),
                "--name=n0",
                "--data-dir=" + directory.resolve("new"),
                data))
        .contains("now contains");
    for (String suffix : List.of(".snapshot", ".json")) {
      assertThat(
              Files.readString(program.store().resolve(name + suffix), StandardCharsets.ISO_8859_1))
          .doesNotContain("known-name", "known-value", key.recipient(), offline.recipient());
    }
  }

  @Test
  void aRestoreFromAnEncryptedFileStartsAndCanBeRepeatedAfterEachFailure() throws Exception {
    Path data = program.store().resolve(backUp() + ".snapshot");
    byte[] bytes = Files.readAllBytes(data);
    Path cutShort = Files.write(directory.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 1));
    Path target = directory.resolve("new");
    String[] into = {"--name=n0", "--data-dir=" + target};

    assertThat(run(1, "restore", flag(TestKey.generate()), into[0], into[1], data.toString()))
        .contains("no key in");
    assertThat(target).doesNotExist();
    assertThat(run(1, "restore", flag(key), into[0], into[1], cutShort.toString()))
        .contains("is damaged");
    assertThat(target).isDirectoryNotContaining("glob:**.tmp");

    Files.writeString(target.resolve("arriving-backup.tmp"), "left by kill -9".repeat(10_000));
    run(0, "restore", flag(key), into[0], into[1], data.toString());
    assertThat(target).isDirectoryNotContaining("glob:**.tmp");
    try (TestNode node =
        TestNode.start("n0", target, TestNode.options(), new TestNode.Addresses())) {
      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(Http.get(node.api().resolve("/kv/known-name")).body())
                  .contains("known-value"));
    }
  }

  @Test
  void anUnusableKeyOptionStoresNothing() throws Exception {
    Path empty = Files.createFile(directory.resolve("empty"));
    for (String option :
        List.of(
            "--key-file=",
            "--key-file=" + empty,
            "--key-file=" + empty + "x",
            "--key-file=" + directory,
            "--key-file=" + key.secret(),
            "--recipient=" + key.recipient())) {
      assertThat(program.backup(1, cluster, "first", "first", option))
          .contains("key")
          .doesNotContain(key.secret());
      assertThat(program.store()).isEmptyDirectory();
    }
  }
}
