package sys.storage.raft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.process.Departures;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.TestCluster;

/** Members to which a Service still sends clients, although they leave or have left. */
class DepartureTest {

  @AutoClose private final SpeedLimits speed = new SpeedLimits();

  @Test
  void aLeaderThatGoesDownAnswersOnAsAFollowerUntilNobodyComes(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.of(directory, 3)) {
      TestNode leaving = cluster.leader();
      assertThat(Http.get(leaving.api().resolve("/health/ready")).statusCode()).isEqualTo(200);

      Departures.announce(leaving.process());
      await()
          .atMost(PATIENCE)
          .until(() -> Http.get(leaving.api().resolve("/health/ready")).statusCode() == 503);
      for (int i = 0; i < 50; i++) {
        HttpResponse<String> written = Http.put(leaving.api().resolve("/kv/k" + i), "v");
        assertThat(written.statusCode()).as(written.body()).isEqualTo(200);
        assertThat(written.headers().firstValue("Connection")).contains("close");
      }

      CompletableFuture<Void> departure = CompletableFuture.runAsync(leaving.process()::depart);
      await().atMost(PATIENCE).until(departure::isDone);
      assertThat(cluster.leader()).isNotSameAs(leaving);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void aStoppingLeaderWaitsAWhileForItsSuccessorsOwnMajority(boolean cut, @TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withFaults(directory, 3);
        var log = new LogWatch()) {
      TestNode leaving = cluster.leader();
      List<TestNode> others = cluster.nodes().stream().filter(it -> it != leaving).toList();
      MemberId third = others.getLast().id();
      await("a link between the followers")
          .until(() -> others.getFirst().process().transport().reaches(third));
      if (cut) {
        var rules =
            List.of(
                FaultRule.drop(FaultRule.Direction.SEND, third.name()),
                FaultRule.drop(FaultRule.Direction.RECEIVE, third.name()));
        TestCluster.ok(
            others.getFirst().admin().inject(new FaultRequest.Inject("cut", 600_000, rules)));
      }

      leaving.process().depart();

      assertThat(log.messages())
          .filteredOn(it -> it.contains("majority without this member"))
          .hasSize(cut ? 1 : 0);
    }
  }

  @Test
  void aRemovedMemberIsNotReadyAndLetsOthersAnswer(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.of(directory, 3)) {
      TestNode removed = cluster.leader();
      List<Member> left =
          cluster.nodes().stream()
              .filter(node -> node != removed)
              .map(node -> Member.of(node.id()))
              .toList();
      cluster.reconfigure(left, List.of(Member.of(removed.id())));
      await()
          .atMost(PATIENCE)
          .until(() ->
              TestCluster.ok(removed.admin().status(false)).state().equals(NodeStatus.REMOVED));

      assertThat(Http.get(removed.api().resolve("/health/ready")).statusCode()).isEqualTo(503);
      assertThat(Http.put(removed.api().resolve("/kv/k"), "v").statusCode()).isEqualTo(200);
      for (String read :
          List.of("/kv/k", "/kv/k?consistency=local", "/kv?prefix=k", "/get_all_data")) {
        assertThat(Http.get(removed.api().resolve(read)).statusCode()).as(read).isEqualTo(200);
      }
      assertThat(Http.get(removed.api().resolve("/state")).body()).contains("removed");

      // It executes nothing more: a write that waited for that would take a second each time.
      int writes = 30;
      Instant start = Instant.now();
      for (int i = 0; i < writes; i++) {
        assertThat(Http.put(removed.api().resolve("/kv/k"), "v" + i).statusCode()).isEqualTo(200);
      }
      speed.require(
          "the writes", Duration.between(start, Instant.now()), Duration.ofSeconds(writes));
      assertThat(Http.get(removed.api().resolve("/kv/k"), "X-Raft-No-Forward", "true").statusCode())
          .isEqualTo(503);
    }
  }
}
