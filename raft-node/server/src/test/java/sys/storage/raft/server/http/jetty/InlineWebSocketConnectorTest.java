package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.jetty.util.thread.Invocable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.RequestHolders;
import sys.storage.raft.server.process.telemetry.LogSetup;

class InlineWebSocketConnectorTest {

  static {
    LogSetup.configure("warn", "text");
  }

  /** Bytes of the first frame of each sender, and of the one at which the port stops reading. */
  private static final int SMALL = 1;

  private static final int HOLDS_UP = 2;

  /** Several fit in what the port reads at once. */
  private static final int USUAL = 1_000;

  private static final int MANY = 100;

  private final HttpClient http = HttpClient.newHttpClient();
  private final BlockingQueue<String> taken = new LinkedBlockingQueue<>();
  private final BlockingQueue<Boolean> onReadingThread = new LinkedBlockingQueue<>();
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final HttpPort port =
      HttpPort.open(
          "test",
          Entrance.LOOPBACK,
          0,
          new HttpPort.PortMemory(
              TestAccounts.ordinary(), Share.CONNECTIONS, Share.REQUESTS, RequestHolders.NONE),
          ClientQuota.shared(5),
          Optional.empty(),
          Optional.of(new HttpPortTest.TakesNothing()),
          config ->
              config.routes.ws(
                  "/stream",
                  ws ->
                      ws.onBinaryMessage(frame ->
                          take(
                              String.valueOf(frame.queryParam("sender")),
                              frame.data().remaining()))));

  private void take(String sender, int bytes) throws InterruptedException {
    onReadingThread.add(Invocable.isNonBlockingInvocation());
    if (bytes != SMALL) {
      taken.add(sender);
    }
    if (bytes == HOLDS_UP) {
      goOn.await();
    }
  }

  @AfterEach
  void close() throws Exception {
    goOn.countDown();
    port.close();
    http.shutdownNow();
  }

  /** The first frames may come with the thread that has opened the connection. */
  private WebSocket connect(String sender) {
    WebSocket socket =
        http.newWebSocketBuilder()
            .buildAsync(
                URI.create("ws://127.0.0.1:%d/stream?sender=%s".formatted(port.port(), sender)),
                new WebSocket.Listener() {})
            .join();
    onReadingThread.clear();
    await()
        .until(() -> {
          send(socket, SMALL);
          return onReadingThread.take();
        });
    return socket;
  }

  private static void send(WebSocket socket, int bytes) {
    socket.sendBinary(ByteBuffer.allocate(bytes), true).join();
  }

  /** To wake another thread for each frame would cost more than most frames do. */
  @Test
  void theThreadThatReadsAlsoTakesFrames() {
    connect("one").abort();
  }

  /** A leader that stays with one busy follower does not hear the others, and steps down. */
  @Test
  void aConnectionThatAlwaysHasFramesGivesWayToOthers() throws InterruptedException {
    WebSocket busy = connect("busy");
    WebSocket other = connect("other");
    send(busy, HOLDS_UP);
    assertThat(taken.take()).isEqualTo("busy");
    for (int i = 0; i < MANY; i++) {
      send(busy, USUAL);
    }
    send(other, USUAL);
    goOn.countDown();
    await().until(() -> taken.size() == MANY + 1);
    List<String> order = List.copyOf(taken);
    assertThat(order.indexOf("other")).isLessThan(order.lastIndexOf("busy"));
  }
}
