package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import com.azure.storage.blob.models.AccessTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.StoreContract;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Real processes against MinIO with Object Lock and Azurite, judged by {@code age} and {@code
 * etcdutl}.
 */
@Tag("stores")
class RealStoresTest {

  private static final String FOLDER = "demo-11111111";

  abstract static class AnyStore implements StoreContract {

    final Path directory;
    final StoreServer server;
    final TestCluster cluster;

    AnyStore(Path directory, StoreServer server) throws IOException {
      this.directory = directory;
      this.server = server;
      this.cluster = TestCluster.of(directory.resolve("data"), 1);
    }

    @Override
    public BackupStore open() throws IOException {
      return server.open();
    }

    @AfterEach
    void close() throws IOException {
      server.close();
      cluster.close();
    }

    ProcessBuilder command(StoreServer store, String... words) {
      ProcessBuilder command = BackupProgram.process(words).directory(directory.toFile());
      command.command().addAll(store.flags());
      command.environment().clear();
      command.environment().putAll(store.environment());
      return command;
    }

    String backUp(StoreServer store, String name) throws Exception {
      return run(
          command(
              store,
              "backup",
              "--cluster=demo",
              "--name=" + name,
              "--scheduled",
              "--keep-last=2",
              "--member=" + cluster.leader().adminUri()));
    }

    String run(ProcessBuilder command) throws Exception {
      Process process = command.directory(directory.toFile()).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return "exit %d: %s".formatted(process.waitFor(), output);
    }

    private String succeed(ProcessBuilder command) throws Exception {
      String result = run(command);
      assertThat(result).startsWith("exit 0: ");
      return result.substring("exit 0: ".length()).strip();
    }

    private void put(String value) throws Exception {
      assertThat(Http.put(cluster.leader().api().resolve("/kv/known-name"), value).statusCode())
          .isEqualTo(200);
    }

    private void awaitArchived(int revision, String value) {
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(
                      run(
                          command(
                              server,
                              "read-backup",
                              "--key-file=offline",
                              "--backup=" + FOLDER,
                              "--etcd-revision=" + (revision + 1),
                              "known-name")))
                  .startsWith("exit 0")
                  .endsWith(value + "\n"));
    }

    @Test
    void anEncryptedArchiveOutlivesAChangeOfKeyAndTheOfflineKeyAloneOpensIt() throws Exception {
      for (String key : List.of("key", "next", "offline")) {
        succeed(new ProcessBuilder("age-keygen", "-o", key));
      }
      String recipient =
          "--recipient=" + succeed(new ProcessBuilder("age-keygen", "-y", "offline"));
      String member = "--member=" + cluster.leader().adminUri();
      put("known-value-1");
      Process archiver =
          command(server, "archive", "--cluster=demo", "--key-file=key", recipient, member)
              .redirectOutput(directory.resolve("archiver.log").toFile())
              .start();
      try {
        awaitArchived(1, "known-value-1");
        put("known-value-2");
        awaitArchived(2, "known-value-2");
        Files.writeString(
            directory.resolve("next"),
            Files.readString(directory.resolve("key")),
            StandardOpenOption.APPEND);
        Files.move(
            directory.resolve("next"), directory.resolve("key"), StandardCopyOption.ATOMIC_MOVE);
        put("known-value-3");
        awaitArchived(3, "known-value-3");
      } finally {
        archiver.destroyForcibly().waitFor();
      }
      try (KvClient client = cluster.client()) {
        for (int i = 0; i < 20; i++) {
          assertThat(client.put("large-" + i, new byte[1_000_000]))
              .isInstanceOf(Outcome.Done.class);
        }
      }
      succeed(
          command(
              server,
              "backup",
              "--cluster=demo",
              "--name=last",
              "--key-file=key",
              recipient,
              member));
      assertThat(
              succeed(
                  command(server, "try-backup", "--key-file=key", "--backup=" + FOLDER + "/last")))
          .contains("21 keys");

      assertThat(
              downloadAll().stream()
                  .filter(it -> it.endsWith(".log.age"))
                  .map(it -> it.replaceAll(".*age1", ""))
                  .distinct())
          .hasSize(2);
      succeed(
          new ProcessBuilder(
              "age", "-d", "-i", "offline", "-o", "plain.snapshot", "last.snapshot"));
      succeed(BackupProgram.process("export", "plain.snapshot", "etcd.db"));
      succeed(new ProcessBuilder("etcdutl", "snapshot", "restore", "etcd.db", "--data-dir=etcd"));
      assertThat(
              Files.readString(
                      directory.resolve("etcd/member/snap/db"), StandardCharsets.ISO_8859_1)
                  .contains("known-value-3"))
          .isTrue();
    }

    /** Checks that no file gives anything away, and returns their names. */
    private List<String> downloadAll() throws IOException {
      try (BackupStore store = open()) {
        var files = new TreeMap<>(store.files(FOLDER));
        files.putAll(store.files(FOLDER + "-log"));
        for (var file : files.entrySet()) {
          byte[] content =
              new StoredFile(store, file.getKey()).read(0, (int) file.getValue().sizeBytes());
          assertThat(new String(content, StandardCharsets.ISO_8859_1).contains("known-"))
              .as(file.getKey())
              .isFalse();
          Files.write(directory.resolve(Path.of(file.getKey()).getFileName()), content);
        }
        return List.copyOf(files.keySet());
      }
    }

    @Test
    void retentionKeepsTheNewestBackups() throws Exception {
      for (String name : List.of("a", "b", "c")) {
        assertThat(backUp(server, name)).startsWith("exit 0").doesNotContain("WARN");
      }

      try (BackupStore store = open()) {
        assertThat(store.list(FOLDER))
            .map(it -> it.substring(FOLDER.length() + 1))
            .containsExactly("b.json", "b.snapshot", "c.json", "c.snapshot");
      }
    }
  }

  @Nested
  class LockedMinio extends AnyStore {

    LockedMinio(@TempDir Path directory) throws IOException {
      super(directory, StoreServer.lockedMinio(directory));
    }

    @Test
    void wrongCredentialsAreNamed() throws Exception {
      assertThat(
              backUp(
                  server.with(Map.of("AWS_ACCESS_KEY_ID", "nobody", "AWS_SECRET_ACCESS_KEY", "x")),
                  "a"))
          .contains("Check AWS_ACCESS_KEY_ID");
      assertThat(
              backUp(
                  server.with(Map.of("AWS_ACCESS_KEY_ID", "raft", "AWS_SECRET_ACCESS_KEY", "x")),
                  "a"))
          .contains("Check AWS_SECRET_ACCESS_KEY");
    }
  }

  @Nested
  class Azurite extends AnyStore {

    Azurite(@TempDir Path directory) throws IOException {
      super(directory, StoreServer.azurite(directory));
    }

    @Test
    void aSasTokenWorksAndWrongCredentialsAreNamedButNotQuoted() throws Exception {
      OffsetDateTime tomorrow = OffsetDateTime.now(ZoneOffset.UTC).plusDays(1);

      assertThat(backUp(server.withToken("rwdl", tomorrow), "a")).startsWith("exit 0");
      assertThat(backUp(server.withToken("rl", tomorrow), "b"))
          .contains("must allow read, write")
          .doesNotContain("sig=");
      assertThat(backUp(server.withToken("rwdl", tomorrow.minusDays(2)), "b"))
          .contains("the expiry of")
          .doesNotContain("sig=");
      assertThat(backUp(server.with(Map.of("AZURE_STORAGE_KEY", "d3Jvbmc=")), "b"))
          .contains("AZURE_STORAGE_KEY")
          .doesNotContain("d3Jvbmc");
      assertThat(backUp(server.with(Map.of()), "b")).contains("exactly one of");
    }

    @Test
    void aBlobIsDeletedWithItsSnapshots() throws IOException {
      try (BackupStore store = open()) {
        store.write("snapshotted/file", new byte[1]);
        server.container().listBlobs().stream()
            .filter(it -> it.getName().endsWith("snapshotted/file"))
            .forEach(it -> server.container().getBlobClient(it.getName()).createSnapshot());
        store.delete("snapshotted/file");
        assertThat(store.list("snapshotted")).isEmpty();
      }
    }

    @Test
    void aBackupInTheArchiveTierStopsNoOther() throws Exception {
      assertThat(backUp(server, "a")).startsWith("exit 0");
      server
          .container()
          .listBlobs()
          .forEach(it ->
              server.container().getBlobClient(it.getName()).setAccessTier(AccessTier.ARCHIVE));

      assertThat(backUp(server, "b")).startsWith("exit 0").contains("cold storage");
      assertThat(
              run(
                  command(
                      server, "read-backup", "--backup=" + FOLDER, "--etcd-revision=1", "none")))
          .startsWith("exit 3");
    }
  }
}
