package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.eclipse.jetty.websocket.client.WebSocketClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.RequestHolders;

final class OptionalMaskConnectionTest {

  /** What the server has seen: the bytes of a message, or the status code of a closure. */
  private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

  private final WebSocketClient client = new WebSocketClient();
  private final HttpPort port;

  /** Jetty calls only public listeners. */
  public static final class SilentListener implements Session.Listener.AutoDemanding {}

  OptionalMaskConnectionTest() throws IOException {
    port =
        HttpPort.open(
            "test",
            Entrance.LOOPBACK,
            0,
            new HttpPort.PortMemory(
                TestAccounts.ordinary(), Share.CONNECTIONS, Share.REQUESTS, RequestHolders.NONE),
            ClientQuota.shared(5),
            Optional.empty(),
            Optional.empty(),
            this::routes);
  }

  private void routes(JavalinConfig config) {
    config.routes.wsBeforeUpgrade("/optional", it -> OptionalMaskConnection.useFor(it.req()));
    config.routes.ws(
        "/{masks}",
        ws -> {
          ws.onBinaryMessage(it -> received.add(BufferUtil.copy(it.data())));
          ws.onClose(it -> received.add(it.status()));
        });
  }

  @AfterEach
  void close() throws Exception {
    client.stop();
    port.close();
  }

  @Test
  void messagesArriveUnchangedWithAndWithoutMasks() throws Exception {
    Session session = connect("/optional");
    var random = new Random(1);
    for (int size : new int[] {1, 251, 253, 60_001}) {
      for (SessionWire wire :
          List.of(SessionWire.withoutMasks(session), new SessionWire(session))) {
        var bytes = new byte[size];
        random.nextBytes(bytes);

        wire.write(ByteBuffer.wrap(bytes, 0, size / 2), false, Callback.NOOP);
        wire.write(ByteBuffer.wrap(bytes).position(size / 2), true, Callback.NOOP);

        assertThat(received.take()).isEqualTo(ByteBuffer.wrap(bytes));
      }
    }
    session.close(StatusCode.NORMAL, "", Callback.NOOP);
    assertThat(received.take()).isEqualTo(StatusCode.NORMAL);
  }

  @Test
  void otherWebSocketsRefuseAFrameWithoutAMask() throws Exception {
    SessionWire.withoutMasks(connect("/required"))
        .write(ByteBuffer.allocate(1), true, Callback.NOOP);

    assertThat(received.take()).isEqualTo(StatusCode.PROTOCOL);
  }

  private Session connect(String path) throws Exception {
    client.start();
    return client
        .connect(new SilentListener(), URI.create("ws://127.0.0.1:" + port.port() + path))
        .get();
  }
}
