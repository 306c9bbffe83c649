package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;

/** The subcommands for backups, with a directory for a store. */
public final class BackupProgram {

  private final Path store;
  private final Path report;
  private String output = "";

  public BackupProgram(Path directory) throws IOException {
    this.store = Files.createDirectories(directory.resolve("store"));
    this.report = directory.resolve("report");
  }

  Path store() {
    return store;
  }

  /** Restores a backup into a new member, and returns that member once it is the leader. */
  public TestNode restore(Path disk, String backup) throws IOException {
    var addresses = new TestNode.Addresses();
    try (TestNode blank = TestNode.start("n9", disk, TestNode.options(), addresses)) {
      run(
          0,
          List.of(
              "send-backup",
              "--backup=" + backup,
              "--member=" + blank.adminUri(),
              "--member-name=n9",
              "--incarnation=" + blank.id().incarnation(),
              "--cluster-id=" + new UUID(9, 9)));
    }
    TestNode restored = TestNode.start("n9", disk, TestNode.options(), addresses);
    await().atMost(PATIENCE).until(() -> ok(restored.admin().status(false)).isLeader());
    return restored;
  }

  /** Prepares a real process that takes the backup {@code first} of the cluster {@code demo}. */
  static ProcessBuilder backupProcess(TestCluster cluster, String... options) {
    ProcessBuilder backup =
        process(
            "backup", "--cluster=demo", "--name=first", "--member=" + cluster.leader().adminUri());
    backup.command().addAll(List.of(options));
    return backup;
  }

  /** Prepares a real process of {@code raft-node}. */
  static ProcessBuilder process(String... options) {
    var words =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    words.addAll(List.of(options));
    return new ProcessBuilder(words).redirectErrorStream(true);
  }

  /** Runs a command, and returns what it has left. */
  String run(int expected, List<String> words) throws IOException {
    var said = new StringWriter();
    CommandLine program = Main.commandLine();
    var all = new ArrayList<>(words);
    all.add("--report=" + report);
    if (words.stream().noneMatch(word -> word.startsWith("--store="))) {
      all.add("--store=" + store);
    }
    String[] arguments = all.toArray(String[]::new);
    BackupCommands.addTo(program, arguments);
    program.setErr(new PrintWriter(said, true)).setOut(new PrintWriter(said, true));
    assertThat(program.execute(arguments)).as(said.toString()).isEqualTo(expected);
    output = said.toString();
    return Files.readString(report);
  }

  /** What the last command has printed. */
  String output() {
    return output;
  }

  public String backup(
      int expected, TestCluster cluster, String name, String order, String... options)
      throws IOException {
    var words =
        new ArrayList<>(List.of("backup", "--cluster=demo", "--name=" + name, "--order=" + order));
    words.addAll(List.of(options));
    cluster.nodes().forEach(node -> words.add("--member=" + node.adminUri()));
    return run(expected, words);
  }
}
