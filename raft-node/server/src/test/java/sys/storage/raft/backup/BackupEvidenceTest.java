package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.peers.standbylink.StandbyTlsTest;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** What a successful backup promises about its contents. */
@Tag("long")
class BackupEvidenceTest {

  private final Path directory;
  private final BackupProgram program;

  BackupEvidenceTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.program = new BackupProgram(directory);
  }

  private JsonNode backUp(TestCluster cluster, String name, String... options) throws IOException {
    return Json.MAPPER.readTree(program.backup(0, cluster, name, name, options));
  }

  private static long write(TestCluster cluster) throws Exception {
    assertThat(Http.put(cluster.leader().api().resolve("/kv/k"), "v").statusCode()).isEqualTo(200);
    return cluster.status().revision();
  }

  @Test
  void aFollowerThatIsCutOffSuppliesNoBackup() throws Exception {
    try (var cluster = TestCluster.withFaults(directory.resolve("data"), 3)) {
      TestNode leader = cluster.leader();
      TestNode first =
          cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
      List<FaultRule> deaf =
          cluster.nodes().stream()
              .filter(node -> node != first)
              .map(node -> FaultRule.drop(FaultRule.Direction.RECEIVE, node.id().name()))
              .toList();
      ok(first.admin().inject(new FaultRequest.Inject("cut", 600_000, deaf)));
      long revision = write(cluster);

      assertThat(backUp(cluster, "monday").path("revision").asLong()).isEqualTo(revision);
    }
  }

  @Test
  void withoutAMajorityOnlyAnUnconfirmedBackupIsTaken() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 2)) {
      long revision = write(cluster);
      cluster.stop(cluster.follower().id().name());

      assertThat(program.backup(1, cluster, "strict", "1"))
          .contains("no majority confirms", "allowUnconfirmed");
      JsonNode last = backUp(cluster, "last", "--allow-unconfirmed");
      assertThat(last.path("confirmed").asBoolean(true)).isFalse();
      assertThat(last.path("revision").asLong()).isEqualTo(revision);
      assertThat(
              program.run(
                  3,
                  List.of(
                      "try-backup",
                      "--backup=demo-11111111/last.snapshot",
                      "--work-dir=" + directory)))
          .as("the file without its manifest")
          .contains("without a majority");
    }
  }

  @Test
  void expiredBackupsAreDeletedEvenIfTheNewOneFailsAndAreReportedLater() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 1)) {
      String monday = backUp(cluster, "monday", "--scheduled").path("name").asText();
      backUp(cluster, "tuesday", "--scheduled");
      String tooLongForItsTemporaryFile = "wednesday".repeat(25);

      program.backup(1, cluster, tooLongForItsTemporaryFile, "3", "--scheduled", "--keep-last=1");

      assertThat(program.store().resolve(monday + ".snapshot")).doesNotExist();
      assertThat(
              backUp(cluster, "thursday", "--scheduled", "--check=" + monday)
                  .path("deleted")
                  .toString())
          .isEqualTo("[\"%s\"]".formatted(monday));
    }
  }

  @Test
  void aLoginAtARestoredCopyGivesNoAccessToTheOriginal() throws Exception {
    AdminSecrets root = new RootPassword(StandbyTlsTest.PASSWORD).asSecret();
    Path secrets = Files.write(directory.resolve("secrets"), root.values());
    try (var cluster = TestCluster.withEtcd(directory.resolve("data"), 1);
        var archive =
            new RunningArchive(
                program.store(), List.of(cluster.leader().adminUri()), Owner.NONE, root)) {
      var state = (KeyValueState) cluster.leader().process().node().member().orElseThrow().state();
      await().atMost(PATIENCE).until(() -> state.secret().exists());
      archive.catchUp();
      StandbyTlsTest.addUsers(cluster.etcd(cluster.leader()));
      archive.catchUp();
      program.backup(0, cluster, "monday", "order", "--admin-secrets=" + secrets);
      String backup = "demo-11111111/monday";

      try (TestNode copy = program.restore(directory.resolve("copy"), backup)) {
        var copied = (KeyValueState) copy.process().node().member().orElseThrow().state();
        await().atMost(PATIENCE).until(() -> copied.secret().exists());
        assertThat(read(cluster.leader(), token(state))).isEqualTo(404);
        assertThat(read(copy, token(copied))).isEqualTo(404);
        assertThat(read(cluster.leader(), token(copied))).isEqualTo(401);
        assertThat(read(cluster.leader(), token(copied, ByteString.EMPTY)))
            .as("a token that is signed with all that a backup of any release contains")
            .isEqualTo(401);
      }
      try (Stream<Path> files = Files.walk(program.store())) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(Bytes.indexOf(Files.readAllBytes(file), state.secret().bytes().toByteArray()))
              .as("the position of the secret in %s", file)
              .isEqualTo(-1);
        }
      }
    }
  }

  @Test
  void retentionWithoutAScheduleGetsAWarning() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 1)) {
      backUp(cluster, "monday", "--keep-last=1");
      assertThat(program.output()).contains("add --scheduled");
      backUp(cluster, "tuesday", "--keep-last=1", "--scheduled");
      assertThat(program.output()).doesNotContain("Warning");
    }
  }

  private static String token(KeyValueState state) {
    return token(state, state.secret().keyPrefix());
  }

  private static String token(KeyValueState state, ByteString secret) {
    Accounts accounts = state.rights().accounts();
    return new Tokens(() -> secret, System::currentTimeMillis)
        .sign(accounts, accounts.caller(Accounts.ROOT));
  }

  private static int read(TestNode node, String token) throws Exception {
    return Http.get(node.api().resolve("/kv/absent"), "Authorization", "Bearer " + token)
        .statusCode();
  }
}
