package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.DiskNodes;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Maintenance;
import sys.storage.raft.server.testing.TestCluster;

/** Backups of a member that lacks a majority or disk space, and what later steps say about them. */
class DegradedBackupTest {

  private static final String WARNING = "was taken without a majority";

  private final Path directory;
  private final BackupProgram program;

  DegradedBackupTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.program = new BackupProgram(directory);
  }

  private String tryBackup(int exitCode, String name) throws IOException {
    return program.run(
        exitCode, List.of("try-backup", "--backup=" + name, "--work-dir=" + directory));
  }

  private String restore(String name) throws IOException {
    var said = new StringWriter();
    var out = new PrintWriter(said, true);
    assertThat(
            Main.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(
                    "restore",
                    program.store().resolve(name).toString(),
                    "--name=n9",
                    "--data-dir=" + Files.createTempDirectory(directory, "restored")))
        .isZero();
    return said.toString();
  }

  @Test
  void aMemberWithAFullVolumeIsBackedUp() throws Exception {
    try (var nodes = new DiskNodes().withEtcd()) {
      var disk = new MemoryDisk();
      TestNode node = nodes.born(disk);
      for (int i = 0; i < 30; i++) {
        Http.put(DiskNodes.key(node, "k" + i % 20), "v".repeat(100_000 + i));
      }
      disk.setUsableBytes(0);

      Files.write(program.store().resolve("saved.db"), Maintenance.call(node, Maintenance::save));
      program.run(
          0, List.of("backup", "--cluster=demo", "--name=full", "--member=" + node.adminUri()));

      assertThat(
              disk.files(
                  path -> path.toString().endsWith(".raft") && path.startsWith("/data/snapshots")))
          .isEmpty();
      assertThat(tryBackup(0, "saved.db")).contains("with 20 keys");
      assertThat(tryBackup(0, "demo-11111111/full")).contains("with 20 keys, matching");
    }
  }

  @Test
  @Tag("long")
  void withoutAMajorityOnlyARescueSavesAndEveryLaterStepWarns() throws Exception {
    try (var cluster = TestCluster.withEtcd(directory.resolve("data"), 2)) {
      cluster.stop("n1");
      Duration timeout = Patience.stretched(Duration.ofSeconds(4));
      assertThatThrownBy(() ->
              Maintenance.call(
                  cluster.node("n0"), it -> Maintenance.save(it.withDeadlineAfter(timeout))))
          .hasMessageContainingAll(
              "UNAVAILABLE", "no majority", "raft-node backup --allow-unconfirmed");
      program.backup(0, cluster, "rescue", "1", "--allow-unconfirmed");
      Files.move(
          program.store().resolve("demo-11111111/rescue.snapshot"),
          program.store().resolve("saved.db"));
    }

    assertThat(tryBackup(3, "saved.db")).contains(WARNING, "\"good\":false");
    assertThat(restore("saved.db")).contains(WARNING);
    program.restore(directory.resolve("sent"), "saved.db").close();
    assertThat(program.output()).contains(WARNING);
  }

  @Test
  void aMarkInTheManifestAloneIsEnough() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("data"), 1)) {
      program.backup(0, cluster, "old", "1");
    }
    String name = "demo-11111111/old";
    assertThat(restore(name + ".snapshot"))
        .contains("on this host only", "raft-node voters n9")
        .doesNotContain(WARNING);
    Path manifest = program.store().resolve(name + ".json");

    Files.writeString(
        manifest, Files.readString(manifest).replaceFirst("^.", "{\"unconfirmed\":true,"));

    assertThat(tryBackup(3, name)).contains(WARNING);
    assertThat(restore(name + ".snapshot")).contains(WARNING);
  }
}
