package sys.storage.raft.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.FaultRule.Direction;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** A follower answers reads from its own state, and still shows every write that was answered. */
@Tag("long")
class FollowerReadsTest extends SharedCluster {

  private static final String TOKEN = "test";
  private static final int DELAY_MILLIS = 100;
  private static final String READS = "raft_reads_total ";

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withFaults(directory, 3);
  }

  private static void inject(TestNode node, FaultRule rule) {
    ok(node.admin().inject(new FaultRequest.Inject(TOKEN, 60_000, List.of(rule))));
  }

  private static long readsAt(TestNode node) throws IOException, InterruptedException {
    return Http.get(node.api().resolve("/metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith(READS))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(READS.length())))
        .sum();
  }

  private static String read(TestNode node, String path) throws IOException, InterruptedException {
    return Http.get(node.api().resolve(path)).body();
  }

  @Test
  void aFollowerThatIsBehindWaitsUntilItKnowsTheLatestWrite() throws Exception {
    TestNode leader = cluster().leader();
    TestNode follower = cluster().follower();
    inject(follower, FaultRule.delay(Direction.RECEIVE, leader.id().name(), DELAY_MILLIS));
    try {
      for (int i = 0; i < 10; i++) {
        String value = "value-" + i;
        Http.put(leader.api().resolve("/kv/fresh"), value);
        assertThat(read(follower, "/kv/fresh")).contains(value);
        Http.put(leader.api().resolve("/kv/fresh"), value + "-again");
        assertThat(read(follower, "/kv?prefix=fresh")).contains(value + "-again");
      }
    } finally {
      ok(follower.admin().removeAllFaults());
    }
  }

  @Test
  void readsOfAFollowerThatReceivesNoEntriesAreAnsweredByTheLeader() throws Exception {
    TestNode leader = cluster().leader();
    TestNode follower = cluster().follower();
    Http.put(leader.api().resolve("/kv/cut"), "before");
    assertThat(read(follower, "/kv/cut")).contains("before");
    inject(
        follower,
        new FaultRule(
            FaultRule.Kind.DROP,
            Optional.of(Direction.RECEIVE),
            Optional.of(leader.id().name()),
            Optional.of(List.of(FaultRule.MessageKind.APPEND_REQUEST)),
            OptionalInt.empty(),
            OptionalInt.empty()));
    try {
      Http.put(leader.api().resolve("/kv/cut"), "after");
      assertThat(read(follower, "/kv/cut")).contains("after");
    } finally {
      ok(follower.admin().removeAllFaults());
    }
    cluster().leader();
  }

  @Test
  void readsThatComeTogetherAskTheLeaderTogether() throws Exception {
    TestNode leader = cluster().leader();
    TestNode follower = cluster().follower();
    Http.put(leader.api().resolve("/kv/shared"), "value");
    for (TestNode other : cluster().nodes()) {
      if (other != leader) {
        inject(other, FaultRule.delay(Direction.SEND, leader.id().name(), 20));
      }
    }
    try {
      // Until the stream to the leader stands, each read is passed on to it.
      await().atMost(TestCluster.PATIENCE).until(() -> roundsOf(leader, follower, 100) < 50);
    } finally {
      for (TestNode node : cluster().nodes()) {
        ok(node.admin().removeAllFaults());
      }
    }
  }

  /** Reads at the follower, all at once. */
  private static long roundsOf(TestNode leader, TestNode follower, int reads)
      throws IOException, InterruptedException {
    long before = readsAt(leader);
    HttpRequest get = HttpRequest.newBuilder(follower.api().resolve("/kv/shared")).build();
    List<CompletableFuture<HttpResponse<String>>> answers =
        IntStream.range(0, reads)
            .mapToObj(_ -> TestNode.HTTP.sendAsync(get, BodyHandlers.ofString()))
            .toList();
    assertThat(answers).allSatisfy(answer -> assertThat(answer.join().body()).contains("value"));
    return readsAt(leader) - before;
  }
}
