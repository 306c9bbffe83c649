package sys.storage.raft.client.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.client.UnreliableStream.stream;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.UnreliableServer;
import sys.storage.raft.client.UnreliableStream;
import sys.storage.raft.client.stream.StreamRequest;

class AsyncKvClientTest {

  private static final byte[] VALUE = "v".getBytes(UTF_8);
  private static final int MANY = 2_000;

  private final UnreliableServer node;
  private final KvClient client;

  /** The node answers nothing but the first request before this is zero. */
  private final CountDownLatch held = new CountDownLatch(1);

  private final List<StreamRequest> received = new ArrayList<>();

  AsyncKvClientTest() throws IOException {
    node = new UnreliableServer();
    client =
        new KvClient(
            new KvClientOptions(
                List.of(node.uri()), Duration.ofSeconds(30), Duration.ofSeconds(20)));
  }

  /** All that follows shares the stream that this opens. */
  @BeforeEach
  void openTheStream() {
    node.thenStream(
        stream(stream -> {
          stream.send(stream.receive().stream().map(UnreliableStream::echo).toList());
          while (true) {
            List<StreamRequest> requests = stream.receive();
            synchronized (received) {
              received.addAll(requests);
            }
            awaitRelease();
            stream.send(requests.stream().map(UnreliableStream::echo).toList());
          }
        }));
    client.put("first", VALUE);
  }

  private void awaitRelease() {
    try {
      held.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    node.close();
  }

  @Test
  void oneThreadKeepsManyOperationsUnderWay() {
    try (var async = new AsyncKvClient(client, MANY)) {
      var written = new ArrayList<CompletableFuture<Outcome<KvReply.Written>>>();
      for (int i = 0; i < MANY; i++) {
        written.add(async.put("k" + i, VALUE));
      }
      assertThat(async.underWay()).isEqualTo(MANY);
      held.countDown();
      for (int i = 0; i < MANY; i++) {
        assertThat(written.get(i).join())
            .isEqualTo(new Outcome.Done<>(new KvReply.Written("k" + i, 7, 9)));
      }
    }
    assertThat(received).hasSize(MANY);
  }

  @Test
  void aCallAfterCloseFailsAndIsNotInFlight() {
    var async = new AsyncKvClient(client, 1);
    async.close();
    assertThatThrownBy(() -> async.put("a", VALUE).join())
        .isInstanceOf(RejectedExecutionException.class);
    assertThat(async.underWay()).isZero();
  }

  @Test
  void aCallerBeyondTheLimitWaits() throws InterruptedException {
    try (var async = new AsyncKvClient(client, 2)) {
      var first = async.put("a", VALUE);
      var second = async.put("b", VALUE);
      Thread third =
          Thread.ofVirtual()
              .start(() -> {
                var _ = async.put("c", VALUE);
              });
      await("the third waits").until(() -> third.getState() == Thread.State.WAITING);
      assertThat(async.underWay()).isEqualTo(2);
      held.countDown();
      third.join();
      assertThat(first.join()).isInstanceOf(Outcome.Done.class);
      assertThat(second.join()).isInstanceOf(Outcome.Done.class);
    }
    assertThat(received).hasSize(3);
  }

  @Test
  void aLimitOfNothingIsRefused() {
    assertThatThrownBy(() -> new AsyncKvClient(client, 0)).hasMessageContaining("at least 1");
  }
}
