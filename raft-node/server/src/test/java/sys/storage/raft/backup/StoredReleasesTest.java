package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;

/**
 * Opens what each release has stored, and expects the keys and revisions that the release itself
 * reported. The logs include commands that were refused, or executed in parts, and would not be
 * today. {@code test-harness/clients/record_release.py} writes the files.
 */
class StoredReleasesTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CLUSTER = "demo-11111111";

  private final Path directory;

  StoredReleasesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  static Stream<Named<Path>> withDataDirectory() throws Exception {
    return releasesWith("data");
  }

  static Stream<Named<Path>> withSnapshot() throws Exception {
    return releasesWith("saved.snapshot");
  }

  static Stream<Named<Path>> withStore() throws Exception {
    return releasesWith("store");
  }

  @ParameterizedTest
  @MethodSource("withDataDirectory")
  void theLogOfAKilledMemberReplaysToTheSameState(Path release) throws Exception {
    unpack(release, "data");
    try (TestNode member = start()) {
      assertKeys(member, release, "latest");
    }
  }

  @ParameterizedTest
  @MethodSource("withSnapshot")
  void aSavedSnapshotIsRestored(Path release) throws Exception {
    Path file = unpack(release, "saved.snapshot");
    String target = "--data-dir=" + directory.resolve("data");
    assertThat(Main.commandLine().execute("restore", file.toString(), "--name=n0", target))
        .isZero();
    try (TestNode member = start()) {
      assertKeys(member, release, "backup");
    }
  }

  @ParameterizedTest
  @MethodSource("withStore")
  void aBackupAndTheArchivedLogAreRestored(Path release) throws Exception {
    unpack(release, "store");
    var program = new BackupProgram(directory);
    try (TestNode member = program.restore(directory.resolve("backup"), CLUSTER + "/middle")) {
      assertKeys(member, release, "backup");
    }
    try (TestNode member = program.restore(directory.resolve("latest"), "demo")) {
      assertKeys(member, release, "latest");
    }
  }

  private TestNode start() throws IOException {
    TestNode member =
        TestNode.start(
            "n0", directory.resolve("data"), TestNode.options(), new TestNode.Addresses());
    await().atMost(PATIENCE).until(() -> ok(member.admin().status(false)).isLeader());
    return member;
  }

  private static void assertKeys(TestNode member, Path release, String moment) throws Exception {
    List<JsonNode> found =
        JSON.readTree(Http.get(member.api().resolve("/kv")).body())
            .required("items")
            .valueStream()
            .<JsonNode>map(it ->
                ((ObjectNode) it).retain("key", "value", "createRevision", "revision", "version"))
            .toList();
    try (FileSystem zip = FileSystems.newFileSystem(release)) {
      JsonNode expected = JSON.readTree(Files.readString(zip.getPath("expected.json")));
      assertThat(found).isNotEmpty().containsExactlyElementsOf(expected.required(moment));
    }
  }

  private static Stream<Named<Path>> releasesWith(String part)
      throws IOException, URISyntaxException {
    var resource = Objects.requireNonNull(StoredReleasesTest.class.getResource("releases"));
    Stream.Builder<Named<Path>> found = Stream.builder();
    try (Stream<Path> files = Files.list(Path.of(resource.toURI()))) {
      for (Path file : files.sorted().toList()) {
        try (FileSystem zip = FileSystems.newFileSystem(file)) {
          if (Files.exists(zip.getPath(part))) {
            found.add(Named.of(String.valueOf(file.getFileName()), file));
          }
        }
      }
    }
    return found.build();
  }

  private Path unpack(Path release, String part) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(release);
        Stream<Path> entries = Files.walk(zip.getPath(part))) {
      for (Path entry : entries.toList()) {
        Files.copy(entry, directory.resolve(entry.toString()));
      }
    }
    return directory.resolve(part);
  }
}
