package sys.storage.raft.server.http.jetty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.RequestHolders;

class SessionWireTest {

  private static final List<String> FRAGMENTS = List.of("one.", "t", "wo.", "three.");

  @Test
  void theNextMessageMayBeWrittenFromTheCallbackOfThePreviousOne() throws Exception {
    var session = new CompletableFuture<Session>();
    var receiver = new Receiver();
    try (HttpClient http = HttpClient.newHttpClient();
        HttpPort port =
            HttpPort.open(
                "test",
                Entrance.LOOPBACK,
                0,
                new HttpPort.PortMemory(
                    TestAccounts.ordinary(),
                    Share.CONNECTIONS,
                    Share.REQUESTS,
                    RequestHolders.NONE),
                ClientQuota.shared(5),
                Optional.empty(),
                Optional.empty(),
                config ->
                    config.routes.ws(
                        "/stream", ws -> ws.onConnect(it -> session.complete(it.session))))) {
      WebSocket socket =
          http.newWebSocketBuilder()
              .buildAsync(URI.create("ws://127.0.0.1:%d/stream".formatted(port.port())), receiver)
              .join();
      try {
        write(new SessionWire(session.join()), FRAGMENTS.iterator(), receiver);

        for (String message : List.of("one.", "two.", "three.")) {
          assertThat(receiver.messages.take()).isEqualTo(message);
        }
      } finally {
        socket.abort();
      }
    }
  }

  private static void write(
      FragmentWriter.Wire wire, Iterator<String> fragments, Receiver receiver) {
    if (fragments.hasNext()) {
      String fragment = fragments.next();
      wire.write(
          UTF_8.encode(fragment),
          fragment.endsWith("."),
          Callback.from(() -> write(wire, fragments, receiver), receiver::fail));
    }
  }

  private static final class Receiver implements WebSocket.Listener {
    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final StringBuilder message = new StringBuilder();

    @Override
    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
      message.append(UTF_8.decode(data));
      if (last) {
        messages.add(message.toString());
        message.setLength(0);
      }
      socket.request(1);
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      fail(error);
    }

    private void fail(Throwable error) {
      messages.add(error.toString());
    }
  }
}
