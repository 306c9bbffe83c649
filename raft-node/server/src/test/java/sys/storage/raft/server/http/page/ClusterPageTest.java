package sys.storage.raft.server.http.page;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Member;
import sys.storage.raft.server.testing.EventReader;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** What each member shows to people who look on. */
@Tag("long")
class ClusterPageTest {

  private static final String HTML = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*";

  private TestCluster cluster;
  private URI follower;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = TestCluster.of(directory, 3);
    follower = cluster.follower().api();
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private static Stream<JsonNode> members(JsonNode event) {
    return event.at("/frame/members").valueStream();
  }

  private static boolean hasAll(JsonNode event, int members, String part) {
    return members(event).count() == members
        && members(event).anyMatch(it -> it.get("part").asText().equals(part));
  }

  @Test
  void browsersGetThePageAndProgramsWhatTheyAlwaysGot() throws Exception {
    HttpResponse<String> page = Http.get(follower.resolve("/"), "Accept", HTML);
    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("Content-Type").orElse("")).startsWith("text/html");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
        .contains("default-src 'none'", "script-src 'sha256-")
        .doesNotContain("unsafe");
    assertThat(page.body())
        .contains("<h1 id=\"cluster\">", "How to read it")
        .doesNotContain("@STYLE@", "@SCRIPT@", "@BEGIN@", " src=", "href=\"http", "url(");
    HttpResponse<String> curl = Http.get(follower.resolve("/"), "Accept", "*/*");
    assertThat(curl.statusCode()).isEqualTo(404);
    assertThat(curl.body()).contains("there is nothing at GET /");
  }

  @Test
  void aFollowerShowsAllMembersAndWhatTheyWrite() throws Exception {
    try (var events = new EventReader(follower.resolve("/events"))) {
      Http.put(follower.resolve("/kv/colour"), "green");
      JsonNode event =
          events.await(
              "each log has the write",
              it ->
                  hasAll(it, 3, "LEADER")
                      && members(it)
                          .allMatch(member ->
                              member.get("log").toString().contains("\"colour\"")
                                  && member.get("log").toString().contains("\"green\"")));
      assertThat(event.at("/frame/claims")).hasSize(1);
      assertThat(event.at("/frame/claims/0/majorities/0/agree")).hasSize(3);
      assertThat(event.at("/frame/claims/0/majorities/0/reached").asBoolean()).isTrue();
    }
  }

  @Test
  void theJointPhaseOfAChangeIsShownHoweverShortItIs() throws Exception {
    cluster.start("n3");
    try (var events = new EventReader(follower.resolve("/events"))) {
      cluster.addLearner("n3");
      List<Member> all = Stream.of("n0", "n1", "n2", "n3").map(cluster::member).toList();
      cluster.reconfigure(all, List.of());
      JsonNode event =
          events.await(
              "a leader needs two majorities",
              it -> it.at("/frame/claims/0/majorities").size() == 2);
      assertThat(event.at("/frame/claims/0/majorities/0/set").asText()).isEqualTo("OLD");
      assertThat(event.at("/frame/claims/0/majorities/1/voters")).hasSize(4);
      events.await(
          "the new member votes",
          it ->
              it.at("/frame/claims/0/majorities/0/voters").size() == 4 && hasAll(it, 4, "LEADER"));
    }
  }

  @Test
  void aMemberThatIsGoneIsShownAsSilentAndCountsNoMore() throws Exception {
    try (var events = new EventReader(follower.resolve("/events"))) {
      events.await("all members", it -> hasAll(it, 3, "LEADER"));
      String gone =
          cluster.nodes().stream()
              .filter(node -> !node.api().equals(follower))
              .findFirst()
              .orElseThrow()
              .id()
              .name();
      cluster.stop(gone);
      events.await(
          "two of three members agree",
          it ->
              hasAll(it, 3, "SILENT")
                  && it.at("/frame/claims").size() == 1
                  && it.at("/frame/claims/0/leads").asBoolean()
                  && it.at("/frame/claims/0/majorities/0/agree").size() == 2);
    }
  }

  @Test
  void theStatusHasTheLastEntriesWithoutTheirKeys() throws Exception {
    Http.put(follower.resolve("/kv/colour"), "green");
    // A member publishes its status a moment after it has answered a write.
    JsonNode status =
        await("the put in the status")
            .atMost(TestCluster.PATIENCE)
            .until(
                () -> Json.MAPPER.readTree(Http.get(follower.resolve("/status")).body()),
                it -> it.get("log").toString().contains("put"));
    assertThat(status.get("role").asText()).isEqualTo("follower");
    assertThat(status.get("log").toString()).doesNotContain("colour", "green");
  }

  /** The others have places left, and whoever reads nothing holds up nobody but himself. */
  @Test
  void streamsAreLimitedAndOneThatIsNotReadHoldsNobodyUp() throws Exception {
    var open = new ArrayList<EventReader>();
    try {
      int status = 200;
      while (status == 200 && open.size() <= 64) {
        var unread = new EventReader(follower.resolve("/events"));
        open.add(unread);
        status = unread.status();
      }
      assertThat(status).isEqualTo(503);
      assertThat(open).hasSizeGreaterThan(32);
      for (int i = 0; i < 20; i++) {
        Http.put(follower.resolve("/kv/k" + i), "v".repeat(100));
      }
      open.getFirst().await("the last write", it -> it.toString().contains("\"k19\""));
    } finally {
      for (EventReader reader : open) {
        reader.close();
      }
    }
  }
}
