package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** The ports of a member keep answering while a long command or a reader holds the state's lock. */
class LockedStateTest extends SharedCluster {

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withEtcd(directory, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/kv/k", "/kv/k?consistency=local", "/kv/k?consistency=lease"})
  void aReadDuringALongCommandStallsNoPort(String path) throws Exception {
    Http.put(node().api().resolve("/kv/k"), path);
    CompletableFuture<HttpResponse<String>> read;
    lock().lockWrite();
    try {
      read = send(request(path));

      assertPortsAnswer();
      assertThat(read).isNotDone();
    } finally {
      lock().unlockWrite();
    }
    assertThat(read.get().body()).contains(path);
  }

  @Test
  void writesBehindAReaderStallNoPortAndAreExecutedOnce() throws Exception {
    long before = state().revision();
    var writes = new ArrayList<CompletableFuture<HttpResponse<String>>>();
    lock().lockRead();
    try {
      for (int i = 0; i < 3; i++) {
        long index = ok(node().admin().status(false)).commitIndex();
        writes.add(
            send(
                request("/kv/k")
                    .header("Content-Type", "application/octet-stream")
                    .PUT(HttpRequest.BodyPublishers.ofString("v" + i))));
        await()
            .atMost(PATIENCE)
            .until(() -> ok(node().admin().status(false)).commitIndex() > index);
      }
      assertPortsAnswer();
    } finally {
      lock().unlockRead();
    }
    writes.forEach(CompletableFuture::join);
    assertThat(Http.get(node().api().resolve("/kv/k")).body()).contains("v2");
    assertThat(state().revision()).isEqualTo(before + writes.size());
  }

  @Test
  void aMemberIsNotReadyWhileAFewLargeEntriesWaitToBeApplied() throws Exception {
    int writes = 34;
    long before = state().revision();
    lock().lockRead();
    try {
      for (int i = 0; i < writes; i++) {
        long index = ok(node().admin().status(false)).commitIndex();
        var _ =
            send(
                request("/kv/large")
                    .header("Content-Type", "application/octet-stream")
                    .PUT(HttpRequest.BodyPublishers.ofByteArray(new byte[1 << 20])));
        await()
            .atMost(PATIENCE)
            .until(() -> ok(node().admin().status(false)).commitIndex() > index);
      }
      assertThat(send(request("/health/ready")).get().body()).contains("not applied yet");
    } finally {
      lock().unlockRead();
    }
    await().atMost(PATIENCE).until(() -> state().revision() == before + writes);
    assertAnswers(request("/health/ready"));
  }

  private void assertPortsAnswer() {
    for (String path : List.of("/health", "/health/live", "/status", "/metrics")) {
      assertAnswers(request(path));
    }
    assertAnswers(HttpRequest.newBuilder(node().adminUri().resolve("/admin/status")));
    URI etcd = URI.create("http://" + node().etcd());
    for (String path : List.of("/livez", "/metrics")) {
      assertAnswers(HttpRequest.newBuilder(etcd.resolve(path)));
    }
    for (String call : List.of("status", "hash", "hashkv", "alarm")) {
      assertAnswers(
          HttpRequest.newBuilder(etcd.resolve("/v3/maintenance/" + call))
              .POST(HttpRequest.BodyPublishers.ofString("{}")));
    }
  }

  private static void assertAnswers(HttpRequest.Builder request) {
    CompletableFuture<HttpResponse<String>> response = send(request);
    await("the response to " + request.build()).atMost(PATIENCE).until(response::isDone);
    assertThat(response.join().statusCode()).as(response.join().body()).isEqualTo(200);
  }

  private static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return TestNode.HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(node().api().resolve(path));
  }

  private TestNode node() {
    return cluster().node("n0");
  }

  private KeyValueState state() {
    return (KeyValueState) node().process().node().member().orElseThrow().state();
  }

  private StateLock lock() {
    return state().lock();
  }
}
