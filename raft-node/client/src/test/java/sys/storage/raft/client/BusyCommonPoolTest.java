package sys.storage.raft.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.Outcome;

/** On two cores, one blocking task of the application occupies the JVM's whole common pool. */
@Isolated("the tests block the common pool")
class BusyCommonPoolTest {

  private static final int THREADS = ForkJoinPool.getCommonPoolParallelism();
  private static final String WRITTEN = "{\"key\":\"k\",\"revision\":1,\"index\":2}";

  private final Duration limit = Patience.stretched(Duration.ofMillis(300));
  private final Semaphore finished = new Semaphore(0);

  @BeforeEach
  void blockThePool() throws InterruptedException {
    var blocked = new CountDownLatch(THREADS);
    for (int i = 0; i < THREADS; i++) {
      ForkJoinPool.commonPool()
          .execute(() -> {
            blocked.countDown();
            finished.acquireUninterruptibly();
          });
    }
    blocked.await();
  }

  @AfterEach
  void releaseThePool() {
    finished.release(THREADS);
  }

  @Test
  void aWriteFailsOverToTheNextMember() throws Exception {
    try (var member = new UnreliableServer().then(UnreliableServer.json(200, WRITTEN));
        var client =
            new KvClient(
                new KvClientOptions(
                    List.of(UnreliableServer.nobody(), member.uri()),
                    limit.multipliedBy(30),
                    limit))) {
      assertThat(client.put("k", new byte[1])).isInstanceOf(Outcome.Done.class);
    }
  }

  @Test
  void aStalledBodyTimesOut() throws Exception {
    try (var member = new UnreliableServer().then(UnreliableServer.stallInTheBody(WRITTEN));
        var http = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(member.uri()).build();
      assertThatThrownBy(() -> Exchange.send(http, request, limit, 100))
          .isInstanceOf(HttpTimeoutException.class);
    }
  }
}
