package sys.storage.harness.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class PortTunnelTest {

  private final BlockingQueue<Forward> opened = new LinkedBlockingQueue<>();
  private final Semaphore handshakes = new Semaphore(1, true);

  /** A connection to the pod, whose handshake completes when the test first reads from it. */
  private record Forward(
      ReadableByteChannel fromClient, WritableByteChannel toClient, CountDownLatch closed) {

    String read(int bytes) throws IOException {
      return new String(Channels.newInputStream(fromClient).readNBytes(bytes), UTF_8);
    }
  }

  @Test
  void bytesPassBothWaysAndTheClientsCloseEndsTheForward() throws Exception {
    try (var tunnel = new PortTunnel(this::open, handshakes)) {
      handshakes.acquire();
      Forward forward;
      try (Socket client = send(tunnel, "early ")) {
        handshakes.release();
        forward = opened.take();
        client.getOutputStream().write("late".getBytes(UTF_8));
        assertThat(forward.read(10)).isEqualTo("early late");
        forward.toClient().write(ByteBuffer.wrap("answer".getBytes(UTF_8)));
        assertThat(client.getInputStream().readNBytes(6)).asString(UTF_8).isEqualTo("answer");
      }
      assertThat(forward.read(1)).isEmpty();
      forward.closed().await();
    }
  }

  @Test
  void connectionsWaitForTheirTurnAndAbandonedOnesAreSkipped() throws Exception {
    try (var tunnel = new PortTunnel(this::open, handshakes);
        Socket _ = send(tunnel, "first")) {
      Forward first = opened.take();
      send(tunnel, "abandoned").close();
      awaitWaiting(1);
      try (Socket _ = send(tunnel, "third")) {
        awaitWaiting(2);
        assertThat(opened).isEmpty();
        assertThat(first.read(5)).isEqualTo("first");
        assertThat(opened.take().read(5)).isEqualTo("third");
      }
    }
  }

  @Test
  void aFailedHandshakeDisconnectsItsClientAndLetsTheNextOneStart() throws Exception {
    try (var tunnel = new PortTunnel(this::open, handshakes);
        Socket failing = send(tunnel, "")) {
      opened.take().fromClient().close();
      assertThat(failing.getInputStream().read()).isEqualTo(-1);
      try (Socket _ = send(tunnel, "next")) {
        assertThat(opened.take().read(4)).isEqualTo("next");
      }
    }
  }

  private Closeable open(ReadableByteChannel fromClient, WritableByteChannel toClient) {
    var forward = new Forward(fromClient, toClient, new CountDownLatch(1));
    opened.add(forward);
    return forward.closed()::countDown;
  }

  private void awaitWaiting(int connections) {
    Await.until(
        connections + " waiting connections",
        Duration.ofSeconds(10),
        () -> handshakes.getQueueLength() == connections,
        () -> handshakes.getQueueLength() + " are waiting");
  }

  private static Socket send(PortTunnel tunnel, String text) throws IOException {
    var client = new Socket(InetAddress.getLoopbackAddress(), tunnel.port());
    client.getOutputStream().write(text.getBytes(UTF_8));
    return client;
  }
}
