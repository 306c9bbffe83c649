package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** The log of a cluster is archived, and brings back any moment. */
class ArchiveTest {

  private static final int ABSENT = 3;

  private final Path directory;
  private final BackupProgram program;

  ArchiveTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.program = new BackupProgram(directory);
  }

  private static List<URI> members(TestCluster cluster) {
    return cluster.nodes().stream().map(TestNode::adminUri).toList();
  }

  private static void put(TestCluster cluster, String value) throws Exception {
    assertThat(Http.put(cluster.leader().api().resolve("/kv/k"), value).statusCode())
        .isEqualTo(200);
  }

  private static long revision(TestCluster cluster) {
    return EtcdRevisions.toEtcd(ok(cluster.leader().admin().status(true)).revision());
  }

  /** Until the archive has all that is committed: a follower hears of it a moment later. */
  private static void catchUp(RunningArchive archive, TestCluster cluster) {
    long committed = ok(cluster.leader().admin().status(true)).commitIndex();
    await("the archive")
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> archive.catchUp() >= committed);
  }

  /** A time that differs from earlier and later writes, also when rounded to milliseconds. */
  private static Instant now() {
    Instant middle = Instant.now().plusMillis(10);
    await("the next moment").until(() -> Instant.now().isAfter(middle.plusMillis(10)));
    return middle;
  }

  private List<String> files(String folder) throws IOException {
    try (Stream<Path> files = Files.list(program.store().resolve(folder))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private String anyBackup() throws IOException {
    return "demo-11111111/" + files("demo-11111111").getFirst().replaceAll("\\..*", "");
  }

  private String latest() throws IOException {
    return output(0, "--backup=demo");
  }

  /** Returns the value, or the error. */
  private String read(int expected, String... moment) throws IOException {
    return output(expected, moment).lines().toList().getLast();
  }

  private String output(int expected, String... moment) throws IOException {
    var said = new StringWriter();
    var words = new ArrayList<>(List.of("read-backup", "--store=" + program.store()));
    if (Stream.of(moment).noneMatch(it -> it.startsWith("--backup="))) {
      words.add("--backup=" + anyBackup());
    }
    words.addAll(List.of(moment));
    words.add("k");
    CommandLine command = Main.commandLine();
    String[] arguments = words.toArray(String[]::new);
    BackupCommands.addTo(command, arguments);
    command.setOut(new PrintWriter(said, true)).setErr(new PrintWriter(said, true));
    assertThat(command.execute(arguments)).as(said.toString()).isEqualTo(expected);
    return said.toString().strip();
  }

  @Test
  void aKeyIsReadAsItWasAndAClusterBeginsThere() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 3);
        var archive = new RunningArchive(program.store(), members(cluster))) {
      catchUp(archive, cluster);
      Instant before = now();
      put(cluster, "one");
      catchUp(archive, cluster);
      long first = revision(cluster);
      Instant between = now();
      put(cluster, "two");
      catchUp(archive, cluster);

      assertThat(read(ABSENT)).as("the backup itself").contains("there was no key k");
      assertThat(read(0, "--time=" + between)).isEqualTo("one");
      assertThat(read(0, "--etcd-revision=" + first)).isEqualTo("one");
      assertThat(latest()).isEqualTo("two");
      assertThat(read(ABSENT, "--time=" + before)).contains("there was no key k");
      assertThat(read(1, "--etcd-revision=" + (first + 100))).contains("ends at revision");

      Path disk = directory.resolve("new");
      var addresses = new TestNode.Addresses();
      try (TestNode blank = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        program.run(
            0,
            List.of(
                "send-backup",
                "--backup=" + anyBackup(),
                "--time=" + between,
                "--member=" + blank.adminUri(),
                "--member-name=n9",
                "--incarnation=" + blank.id().incarnation(),
                "--cluster-id=" + new UUID(9, 9)));
      }
      try (TestNode restored = TestNode.start("n9", disk, TestNode.options(), addresses)) {
        await().atMost(PATIENCE).until(() -> ok(restored.admin().status(false)).isLeader());
        assertThat(Http.get(restored.api().resolve("/kv/k")).body()).contains("\"one\"");
      }
    }
  }

  @Test
  void anotherMemberGoesOnWithTheLogAndSoDoesAnotherArchive() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 3)) {
      List<URI> members = members(cluster);
      try (var archive = new RunningArchive(program.store(), members)) {
        catchUp(archive, cluster);
        put(cluster, "one");
        cluster.stop(cluster.follower().id().name());
        catchUp(archive, cluster);
      }
      put(cluster, "two");
      try (var next = new RunningArchive(program.store(), members)) {
        catchUp(next, cluster);
      }
      assertThat(latest()).isEqualTo("two");
      assertThat(files("demo-11111111")).as("one backup, and what stands beside it").hasSize(2);
    }
  }

  @Test
  void anArchiveThatWasAwayKeepsTheTimesOfWritesBeforeANewerBackup() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      try (var archive = new RunningArchive(program.store(), members(cluster))) {
        catchUp(archive, cluster);
        put(cluster, "zero");
        catchUp(archive, cluster);
      }
      put(cluster, "one");
      Instant between = now();
      put(cluster, "two");
      program.backup(0, cluster, "later", "order");
      assertThat(read(1, "--time=" + between)).contains("has a gap between");

      try (var next = new RunningArchive(program.store(), members(cluster))) {
        catchUp(next, cluster);
      }

      assertThat(read(0, "--time=" + between)).isEqualTo("one");
    }
  }

  @Test
  void theArchiveLeavesAFollowerThatIsCutOff() throws Exception {
    try (var cluster = TestCluster.withFaults(directory.resolve("old"), 3)) {
      TestNode source = cluster.follower();
      var members = new ArrayList<>(members(cluster));
      Collections.swap(members, 0, members.indexOf(source.adminUri()));
      try (var archive = new RunningArchive(program.store(), members)) {
        catchUp(archive, cluster);
        List<FaultRule> deaf =
            cluster.nodes().stream()
                .filter(node -> node != source)
                .map(node -> FaultRule.drop(FaultRule.Direction.RECEIVE, node.id().name()))
                .toList();
        ok(source.admin().inject(new FaultRequest.Inject("cut", 600_000, deaf)));

        put(cluster, "one");
        catchUp(archive, cluster);

        assertThat(read(0, "--etcd-revision=" + revision(cluster))).isEqualTo("one");
      }
    }
  }

  @Test
  void entriesThatWereReadAreStoredWhenAllMembersAreLost() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        var archive = new RunningArchive(program.store(), members(cluster))) {
      catchUp(archive, cluster);
      put(cluster, "last");
      NodeStatus last = ok(cluster.leader().admin().status(true));
      await()
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> archive.poll() >= last.commitIndex());

      cluster.stop("n0");

      assertThatThrownBy(archive::poll).hasMessageContaining("does not answer");
      assertThat(read(0, "--etcd-revision=" + EtcdRevisions.toEtcd(last.revision())))
          .isEqualTo("last");
    }
  }

  @Test
  void aStoreThatFailsAtFirstStillGetsABackup() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        var archive = new RunningArchive(program.store(), members(cluster))) {
      Path obstacle = Files.createFile(program.store().resolve("demo-11111111"));
      assertThatThrownBy(archive::poll).hasMessageContaining("demo-11111111");
      Files.delete(obstacle);

      put(cluster, "one");
      catchUp(archive, cluster);

      assertThat(read(0)).isEqualTo("one");
    }
  }

  @Test
  void anEntryOfSeveralMebibytesIsArchived() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        var archive = new RunningArchive(program.store(), members(cluster))) {
      catchUp(archive, cluster);
      String value = "v".repeat(1_000_000);
      String batch =
          Stream.of("a", "b", "k")
              .map(key ->
                  "{\"action\":\"put\",\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, value))
              .collect(Collectors.joining(",", "{\"operations\":[", "]}"));
      assertThat(Http.postJson(cluster.leader().api().resolve("/kv"), batch).statusCode())
          .isEqualTo(200);

      catchUp(archive, cluster);

      assertThat(read(0, "--etcd-revision=" + revision(cluster))).hasSameSizeAs(value);
    }
  }

  @Test
  void theMemberExportsHowFarTheArchiveHasCome() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        var archive = new RunningArchive(program.store(), members(cluster))) {
      assertThat(archivedUntil(cluster)).isZero();
      double begun = now().toEpochMilli() / 1e3;

      catchUp(archive, cluster);
      catchUp(archive, cluster); // A poll reports what the poll before it has stored.

      assertThat(archivedUntil(cluster)).isBetween(begun, now().toEpochMilli() / 1e3);
      assertThat(cluster.status().archive().orElseThrow().archiver()).isEqualTo("test");
    }
  }

  @Test
  void aRestoreFailsIfTheArchiveEndsBeforeTheRequestedTime() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      Instant idle;
      try (var archive = new RunningArchive(program.store(), members(cluster))) {
        catchUp(archive, cluster);
        put(cluster, "one");
        idle = now();
        catchUp(archive, cluster);
      }
      put(cluster, "two");

      assertThat(output(0, "--time=" + idle)).isEqualTo("one");
      String refusal = output(1, "--time=" + now());
      assertThat(output(0, "--time=" + refusal.replaceAll(".* proves is (\\S+), .*", "$1")))
          .isEqualTo("one");
      assertThat(output(2, "--revision=1")).contains("Use --etcd-revision");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 40})
  void afterARollbackTheArchiveHasBothHistories(int newWrites) throws Exception {
    Path volume = directory.resolve("old/n0");
    Path copy = directory.resolve("copy");
    try (var cluster = TestCluster.of(directory.resolve("old"), 1)) {
      try (var archive = new RunningArchive(program.store(), members(cluster))) {
        catchUp(archive, cluster);
      }
      cluster.stop("n0");
      copy(volume, copy);
      cluster.start("n0");
      Instant before;
      try (var archive = new RunningArchive(program.store(), members(cluster))) {
        for (int i = 0; i < 20; i++) {
          put(cluster, "abandoned");
        }
        before = now();
        put(cluster, "last");
        catchUp(archive, cluster);
      }
      cluster.stop("n0");
      Files.move(volume, directory.resolve("abandoned"));
      Files.move(copy, volume);
      cluster.start("n0");
      for (int i = 0; i < newWrites; i++) {
        put(cluster, "filler");
      }

      try (var archive = new RunningArchive(program.store(), members(cluster))) {
        catchUp(archive, cluster);
        put(cluster, "new");
        Instant after = now();
        catchUp(archive, cluster);

        assertThat(output(0, "--time=" + after)).isEqualTo("new");
        assertThat(output(0, "--time=" + before)).isEqualTo("abandoned");
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void aDamagedManifestStopsNeitherTheArchiveNorARestore() throws Exception {
    try (var cluster = TestCluster.of(directory.resolve("old"), 1);
        var archive = new RunningArchive(program.store(), members(cluster))) {
      Files.writeString(
          Files.createDirectories(program.store().resolve("demo-11111111")).resolve("z.json"), "{");
      catchUp(archive, cluster);
      put(cluster, "one");
      catchUp(archive, cluster);

      assertThat(output(0, "--etcd-revision=" + revision(cluster))).isEqualTo("one");
    }
  }

  /**
   * The files were written by commit 8df3dd63: a backup, and one log file for each of three puts.
   */
  @Test
  void theArchiveOfAnEarlierReleaseIsRestored() throws Exception {
    Files.delete(program.store());
    copy(
        Path.of(Objects.requireNonNull(getClass().getResource("archive-8df3dd63")).toURI()),
        program.store());

    assertThat(read(0)).isEqualTo("zero");
    assertThat(output(0, "--etcd-revision=4")).isEqualTo("two");
    assertThat(latest()).isEqualTo("three");
    assertThat(
            program.run(
                0, List.of("try-backup", "--backup=" + anyBackup(), "--work-dir=" + directory)))
        .contains("matching what was recorded", "with 3 intact entries");
  }

  private static double archivedUntil(TestCluster cluster) throws Exception {
    return Http.get(cluster.leader().api().resolve("/metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith("raft_archived_until_timestamp_seconds "))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .findFirst()
        .orElseThrow();
  }
}
