package sys.storage.raft.server.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.settings.SkippedRevisions;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.GatewaySocket;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** A Lua client, whose JSON encoder keeps 14 digits, watches a cluster with skipped revisions. */
class RoundedRevisionsTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Earlier releases skipped to the time in microseconds after a restore. */
  private static final long LONG = 1_798_328_500_066_060L;

  private static String asLua(long revision) {
    return revision < SkippedRevisions.FIRST_LONG
        ? Long.toString(revision)
        : String.format(Locale.ROOT, "%.13e", new BigDecimal(revision));
  }

  private static void skip(TestNode node, int level) {
    RaftMember member = node.process().node().member().orElseThrow();
    member.changeRules(new ReplicatedSettings(level, HistoryLimits.DEFAULTS, LONG)).join();
  }

  private static JsonNode firstAfterCreation(
      TestNode node, String start, Runnable write, Predicate<JsonNode> wanted) throws Exception {
    try (var socket = GatewaySocket.open(node.etcd(), "/v3/watch")) {
      socket.send("{\"create_request\":{\"key\":\"aw==\",\"start_revision\":%s}}".formatted(start));
      assertThat(socket.next()).contains("\"created\":true");
      write.run();
      JsonNode result;
      do {
        result = JSON.readTree(socket.next()).path("result");
      } while (!result.has("canceled") && !wanted.test(result));
      return result;
    }
  }

  /** 120 writes include revisions that are rounded up, rounded down and exact. */
  private static void assertNoEventIsMissed(TestCluster cluster) throws Exception {
    TestNode node = cluster.leader();
    EtcdClient client = cluster.etcd(node);
    long newest = node.process().node().member().orElseThrow().state().revision() + 1;
    for (long next = newest + 1; next <= newest + 120; next++) {
      String revision = Long.toString(next);
      Predicate<JsonNode> hasEvent =
          result -> result.findValuesAsText("mod_revision").contains(revision);

      assertThat(
              firstAfterCreation(node, asLua(next), () -> client.put("k", "v"), hasEvent)
                  .findValuesAsText("mod_revision"))
          .contains(revision);
    }
  }

  @Test
  void aNewRestoreGivesRevisionsThatLuaDoesNotRound(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.withEtcd(directory, 1)) {
      skip(cluster.leader(), FeatureLevel.HIGHEST);

      assertThat(Long.toString(cluster.etcd(cluster.leader()).put("k", "v"))).hasSize(13);
      assertThat(
              firstAfterCreation(cluster.leader(), Long.toString(LONG), () -> {}, _ -> true)
                  .has("compact_revision"))
          .as("a watch of a cluster that an earlier release restored from the same backup")
          .isTrue();
    }
  }

  @Test
  void aRoundedStartRevisionLosesNoEvent(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.withEtcd(directory, 1)) {
      skip(cluster.leader(), 8);

      assertNoEventIsMissed(cluster);
    }
  }

  @Test
  void anyOtherRoundedRevisionIsRefused(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.withEtcd(directory, 1)) {
      URI range = URI.create("http://" + cluster.leader().etcd() + "/v3/kv/range");
      String request = "{\"key\":\"aw==\",\"min_mod_revision\":%s}";

      HttpResponse<String> rounded = Http.send(range, "POST", request.formatted(asLua(LONG)));
      HttpResponse<String> exact = Http.send(range, "POST", request.formatted("1798328500066100"));

      assertThat(rounded.statusCode()).isEqualTo(400);
      assertThat(rounded.body()).contains("min_mod_revision 1.7983285000661e+15 has been rounded");
      assertThat(exact.statusCode()).isEqualTo(200);
    }
  }
}
