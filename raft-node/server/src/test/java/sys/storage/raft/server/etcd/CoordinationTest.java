package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The responses to {@link CoordinationScript} are those of etcd, at a leader and at a follower.
 * {@code make suite NAME=test-etcd} checks that the recorded responses are what a real etcd
 * answers.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("long")
class CoordinationTest {

  private static final Path RECORDED =
      Path.of("src/test/resources/sys/storage/raft/server/etcd/coordination-responses.txt");

  @ParameterizedTest
  @ValueSource(strings = {ThreeMembers.OWN, "n1"})
  void raftClusterGivesTheRecordedResponses(String leader, @TempDir Path directory)
      throws Exception {
    try (ThreeMembers cluster = ThreeMembers.ofRaftCluster(directory)) {
      assertThat(CoordinationScript.run(cluster, leader))
          .containsExactlyElementsOf(Files.readAllLines(RECORDED));
    }
  }

  /** {@code -Detcd.record=true} records the responses after a change of the script. */
  @Tag("etcd")
  @ParameterizedTest
  @ValueSource(strings = {ThreeMembers.OWN, "n1"})
  void etcdGivesTheRecordedResponses(String leader, @TempDir Path directory) throws Exception {
    try (ThreeMembers cluster = ThreeMembers.ofEtcd(directory)) {
      List<String> responses = CoordinationScript.run(cluster, leader);
      if (Boolean.getBoolean("etcd.record")) {
        Files.write(RECORDED, responses);
      }
      assertThat(responses).containsExactlyElementsOf(Files.readAllLines(RECORDED));
      System.out.printf(
          "etcd: %d responses of locks, elections and leases, as recorded%n", responses.size());
    }
  }
}
