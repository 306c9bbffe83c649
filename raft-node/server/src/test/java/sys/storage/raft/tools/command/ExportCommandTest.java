package sys.storage.raft.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.etcdfile.EtcdFile;
import sys.storage.raft.engine.etcdfile.Recorded;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Maintenance;
import sys.storage.raft.server.testing.TestCluster;

/** Tests the files and messages of {@code raft-node export}. EtcdExportTest asks a real etcd. */
class ExportCommandTest {
  private static final int HASH_BYTES = 32;

  private static byte[] snapshot = new byte[0];
  private static long revision;

  private final Path source;
  private final Path targets;
  private final Path file;

  ExportCommandTest(@TempDir Path directory) throws IOException {
    source = Files.write(directory.resolve("source"), snapshot);
    targets = Files.createDirectory(directory.resolve("targets"));
    file = targets.resolve("etcd.db");
  }

  @BeforeAll
  static void saveSnapshot(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.withEtcd(directory, 1);
        var client = new EtcdClient(cluster.leader().etcd())) {
      client.put("a", "x".repeat(9_000));
      client.put("a", "y");
      revision = client.put("b", "z", client.grant(1_000));
      snapshot = Maintenance.call(cluster.leader(), Maintenance::save);
    }
  }

  private static String export(int exitCode, Path from, Path to, String... flags) {
    var said = new StringWriter();
    var out = new PrintWriter(said, true);
    int code =
        Main.commandLine()
            .setOut(out)
            .setErr(out)
            .execute(
                Stream.concat(Stream.of("export", from.toString(), to.toString()), Stream.of(flags))
                    .toArray(String[]::new));
    assertThat(code).as("%s", said).isEqualTo(exitCode);
    return said.toString();
  }

  private String refusal(byte[] content) throws IOException {
    String said = export(1, Files.write(source, content), file);
    assertThat(targets).isEmptyDirectory();
    return said;
  }

  @Test
  void theFileHoldsWhatTheCommandReports() throws IOException {
    assertThat(export(0, source, file, "--writers-stopped"))
        .contains("revision " + revision + ": 2 keys, 1 leases");

    try (EtcdFile etcd = EtcdFile.open(file, ProgressListener.UNSEEN)) {
      assertThat(etcd.revision()).isEqualTo(revision);
      assertThat(etcd.keys()).isEqualTo(2);
      assertThat(etcd.leases()).isEqualTo(1);
    }
  }

  @Test
  void anExportLeavesOneFileThatOnlyItsOwnerCanRead() throws IOException {
    export(0, source, file);

    assertThat(targets).isDirectoryNotContaining(it -> !it.equals(file));
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void anExistingFileIsKept() {
    assertThat(export(1, source, source)).contains("exists already");
    assertThat(source).hasBinaryContent(snapshot);
  }

  @Test
  void wrongPathsAreNamed() {
    Path missing = targets.resolve("missing");

    assertThat(export(1, missing, file)).contains(missing + ": no such file");
    assertThat(export(1, targets, file)).contains(targets + " is not a regular file");
    assertThat(export(1, source, missing.resolve("db")))
        .contains(missing + " is not a writable directory");
  }

  @Test
  void anIncompleteSourceIsRefused() throws IOException {
    assertThat(refusal(new byte[0])).contains("incomplete");
    assertThat(refusal(Arrays.copyOf(snapshot, 5_000))).contains("incomplete");
  }

  @Test
  void damageIsFoundEvenIfItIsOlderThanTheHashOfTheFile() throws IOException {
    byte[] damaged = snapshot.clone();
    damaged[5_000]++;
    assertThat(refusal(damaged)).contains("damaged");

    int covered = damaged.length - HASH_BYTES;
    byte[] hash = EtcdctlSnapshotFormat.newHash().digest(Arrays.copyOf(damaged, covered));
    System.arraycopy(hash, 0, damaged, covered, HASH_BYTES);
    assertThat(refusal(damaged)).contains("the checksum of its snapshot is wrong");
  }

  @Test
  void anExportSkipsTheRevisionsThatClientsMayHaveSeen() throws IOException {
    assertThat(export(0, source, file)).contains("so that no revision is used twice");
    try (EtcdFile etcd = EtcdFile.open(file, ProgressListener.UNSEEN)) {
      assertThat(etcd.revision()).isGreaterThan(revision + 1_000_000);
      assertThat(etcd.keys()).isEqualTo(2);
    }
  }

  @Test
  void aDatabaseOfEtcdGetsItsHashOnlyIfTheUserInsists() throws IOException {
    byte[] saved = Recorded.snapshot("3.6");
    assertThat(refusal(Arrays.copyOf(saved, saved.length - HASH_BYTES)))
        .contains("may lack acknowledged writes", "--skip-hash-check");
    assertThat(export(0, source, file, "--skip-hash-check")).contains("in etcd's format already");
    assertThat(Files.readAllBytes(file)).isEqualTo(saved);
  }

  @Test
  void aFileNearTheDefaultQuotaOfEtcdGetsAWarning() {
    assertThat(ExportCommand.quotaWarning(1L << 30)).isEmpty();
    assertThat(ExportCommand.quotaWarning(3L << 29).orElseThrow())
        .contains("--quota-backend-bytes=" + (3L << 30));
  }
}
