package sys.storage.raft.client.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.client.UnreliableServer.json;
import static sys.storage.raft.client.UnreliableServer.problem;
import static sys.storage.raft.client.UnreliableServer.silence;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.UnreliableServer;
import sys.storage.raft.client.UnreliableServer.Request;

/** Reads that need no leader. */
class SpreadReadsTest {

  private static final String VALUE =
      "{\"key\":\"k\",\"value\":\"v\",\"revision\":7,\"createRevision\":7,\"version\":1,"
          + "\"index\":9,\"stale\":false}";
  private static final String WRITTEN = "{\"key\":\"k\",\"revision\":8,\"index\":10}";

  private final UnreliableServer one;
  private final UnreliableServer other;

  SpreadReadsTest() throws IOException {
    one = new UnreliableServer();
    other = new UnreliableServer();
  }

  @AfterEach
  void close() throws IOException {
    one.close();
    other.close();
  }

  private KvClient client(ReadPreference reads) {
    var options =
        new KvClientOptions(
            List.of(one.uri(), other.uri()),
            Patience.stretched(Duration.ofSeconds(10)),
            Patience.stretched(Duration.ofSeconds(5)));
    return new KvClient(options.withReads(reads), readPatience());
  }

  /** Longer than usual, because the first request also loads the HTTP client's classes. */
  private static Duration readPatience() {
    return Patience.stretched(Duration.ofSeconds(2));
  }

  private static void assertRead(KvClient client) {
    assertThat(client.get("k", Consistency.LINEARIZABLE))
        .isInstanceOfSatisfying(
            Outcome.Done.class, done -> assertThat((Optional<?>) done.value()).isPresent());
  }

  @Test
  void aMemberThatIsSilentCostsOneReadAMomentAndTheNextNothing() {
    one.then(silence());
    other.then(json(200, VALUE)).then(json(200, VALUE)).then(json(200, VALUE));
    try (KvClient client = client(new ReadPreference.Any())) {
      for (int i = 0; i < 3; i++) {
        assertRead(client);
      }
    }
    assertThat(one.requests()).hasSizeLessThanOrEqualTo(1);
    assertThat(other.requests()).hasSize(3);
  }

  @Test
  void aMemberThatCannotAnswerSendsNobodyToTheLeader() {
    one.then(problem(421, "not-leader", ",\"leader\":\"http://nowhere.invalid:8080\""));
    other.then(json(200, VALUE));
    try (KvClient client = client(new ReadPreference.Any())) {
      assertRead(client);
    }
    assertThat(other.requests()).hasSize(1);
  }

  @Test
  void replicasAnswerReadsAndNoWrites() {
    one.then(json(200, WRITTEN));
    other.then(json(200, VALUE));
    var options =
        KvClientOptions.of(List.of(one.uri()))
            .withReads(new ReadPreference.ReplicasFirst(List.of(other.uri())));
    try (var client = new KvClient(options, readPatience())) {
      assertThat(client.put("k", "v".getBytes(UTF_8))).isInstanceOf(Outcome.Done.class);
      assertRead(client);
    }
    assertThat(one.requests()).extracting(Request::line).containsExactly("PUT /kv/k HTTP/1.1");
    assertThat(other.requests())
        .extracting(Request::line)
        .containsExactly("GET /kv/k?consistency=linearizable HTTP/1.1");
  }
}
