package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ID;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.storage.directory.MemberLocation;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** A backup of a member's disk is restored in another namespace, while the original runs. */
class CopiedDataTest {

  private static final MemberLocation HOME = MemberLocation.of("default");
  private static final MemberLocation ELSEWHERE = MemberLocation.of("staging");
  private static final UUID NEW = UUID.fromString("99999999-2222-3333-4444-555555555555");

  private final Path home;
  private final Path elsewhere;

  CopiedDataTest(@TempDir Path directory) {
    home = directory.resolve("home");
    elsewhere = directory.resolve("elsewhere");
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file));
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        Files.copy(file, copy);
      }
    }
  }

  /** The copy of a member, which finds the originals of the others where it knew them. */
  private TestNode startCopy(TestCluster original, String name) throws IOException {
    return TestNode.start(
        name,
        elsewhere.resolve(name),
        ELSEWHERE,
        TestNode.options(),
        original.addresses().asTheyAre());
  }

  private static NodeStatus status(TestNode node) {
    return ok(node.admin().status(false));
  }

  private static int put(TestNode node, String key) throws Exception {
    return Http.put(node.api().resolve("/kv/" + key), "value").statusCode();
  }

  @Test
  void itTakesPartInNothing() throws Exception {
    try (var cluster = TestCluster.at(HOME, home, 3)) {
      assertThat(put(cluster.leader(), "before")).isEqualTo(200);
      cluster.stop("n0"); // It is away for as long as its copy could take its place.
      copy(home.resolve("n0"), elsewhere.resolve("n0"));
      long term = cluster.status().term();

      try (TestNode copy = startCopy(cluster, "n0")) {
        assertThat(put(cluster.leader(), "after")).isEqualTo(200);
        // Several election timeouts: a member would have asked for votes.
        await()
            .during(Duration.ofNanos(TestNode.options().core().electionTimeoutNanos() * 8))
            .atMost(PATIENCE)
            .until(() ->
                status(copy).state().equals(NodeStatus.COPY)
                    && cluster.status().peers().stream()
                        .noneMatch(peer -> peer.member().name().equals("n0") && peer.active()));
        assertThat(status(copy).copy()).contains(new NodeStatus.Copy("default", "staging"));
        assertThat(status(copy).clusterId()).contains(ID);
        assertThat(status(copy).lastIndex()).isPositive();
        assertThat(cluster.status().term()).isEqualTo(term);
        assertThat(
                cluster.nodes().stream()
                    .mapToLong(node -> node.process().transport().counters().refusedHandshakes()))
            .containsOnly(0L); // It did not even try.
        var answer = Http.put(copy.api().resolve("/kv/k"), "value");
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body())
            .contains("a copy of the data of n0", "'default'", "storage.sys/force-new-cluster=n0/");
        assertThat(Http.get(copy.api().resolve("/health/live")).statusCode()).isEqualTo(200);
        assertThat(Http.get(copy.api().resolve("/health/ready")).statusCode()).isEqualTo(503);

        TestNode original = cluster.start("n0");
        await()
            .atMost(PATIENCE)
            .until(() -> status(original).revision() == cluster.status().revision());
      }
    }
  }

  @Test
  void itBecomesAClusterOfItsOwn() throws Exception {
    try (var cluster = TestCluster.at(HOME, home, 3)) {
      assertThat(put(cluster.leader(), "before")).isEqualTo(200);
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.nodes().stream().allMatch(node -> status(node).revision() == 1));
      cluster.stop("n0");
      copy(home.resolve("n0"), elsewhere.resolve("n0"));
      cluster.start("n0");

      try (TestNode copy = startCopy(cluster, "n0")) {
        assertThat(
                copy.admin()
                    .forceNewCluster(new AdminRequest.ForceNewCluster(UUID.randomUUID(), 1, NEW)))
            .isInstanceOf(Answer.Refused.class);
        ok(copy.admin().forceNewCluster(new AdminRequest.ForceNewCluster(ID, 1, NEW)));
      }
      try (TestNode own = startCopy(cluster, "n0")) {
        await().atMost(PATIENCE).until(() -> status(own).isLeader());
        assertThat(status(own).clusterId()).contains(NEW);
        assertThat(status(own).configuration().voters()).isEqualTo(List.of(Member.of(own.id())));
        assertThat(Http.get(own.api().resolve("/kv/before")).statusCode()).isEqualTo(200);
        assertThat(put(own, "own")).isEqualTo(200);
        assertThat(put(cluster.leader(), "after")).isEqualTo(200);
        assertThat(Http.get(cluster.leader().api().resolve("/kv/own")).statusCode()).isEqualTo(404);
      }
      assertThat(cluster.status().clusterId()).contains(ID);
    }
  }

  @Test
  void dataThatComeBackToTheirPlaceGoOn() throws Exception {
    try (var cluster = TestCluster.at(HOME, home, 1)) {
      assertThat(put(cluster.leader(), "before")).isEqualTo(200);
    }
    copy(home.resolve("n0"), elsewhere.resolve("n0"));
    try (TestNode restored =
        TestNode.start(
            "n0", elsewhere.resolve("n0"), HOME, TestNode.options(), new TestNode.Addresses())) {
      await().atMost(PATIENCE).until(() -> status(restored).isLeader());
      assertThat(Http.get(restored.api().resolve("/kv/before")).statusCode()).isEqualTo(200);
    }
  }
}
