package sys.storage.raft.server.http.jetty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.util.thread.Invocable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.process.telemetry.LogSetup;
import sys.storage.raft.tls.CallerKind;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tls.PortTls;
import sys.storage.raft.tls.TestAuthority;

/** The bounds of a port hold for connections by TLS, and for those that never get there. */
@Tag("long")
class TlsPortTest {

  static {
    LogSetup.configure("warn", "text");
  }

  private static final int LIMIT = 5;
  private static final String HERE = "127.0.0.1";
  private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Path directory;
  private final SSLContext trust;
  private final NodeTls tls;
  private final HttpPort port;
  private final BlockingQueue<Boolean> onReadingThread = new LinkedBlockingQueue<>();
  private final List<Socket> clients = new ArrayList<>();

  TlsPortTest(@TempDir Path root) throws IOException {
    var authority = new TestAuthority("port");
    directory = authority.write(root, authority.issue(HERE), "both");
    trust = authority.trusting(root);
    tls = NodeTls.open(root);
    port =
        HttpPort.open(
            "test",
            Entrance.LOOPBACK,
            0,
            TestAccounts.ordinary(),
            LIMIT,
            Optional.of(new PortTls(tls, CallerKind.CLIENTS)),
            config -> {
              config.routes.get("/kv", ctx -> ctx.result("value"));
              config.routes.get("/kv/<key>", ctx -> ctx.result("value"));
              config.routes.get("/health/live", ctx -> ctx.result("alive"));
              config.routes.ws(
                  "/stream",
                  ws ->
                      ws.onBinaryMessage(
                          _ -> onReadingThread.add(Invocable.isNonBlockingInvocation())));
            });
  }

  @AfterEach
  void close() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    port.close();
    tls.close();
  }

  private Socket plain() throws IOException {
    var client = new Socket(InetAddress.getLoopbackAddress(), port.port());
    clients.add(client);
    client.setSoTimeout(120_000);
    return client;
  }

  private Socket secure() throws IOException {
    Socket client = trust.getSocketFactory().createSocket(plain(), HERE, port.port(), true);
    clients.add(client);
    return client;
  }

  /** The status of a whole answer; -1 when the connection is closed without one. */
  private static int ask(Socket client) throws IOException {
    return ask(client, "/kv");
  }

  private static int ask(Socket client, String path) throws IOException {
    var head = new StringBuilder();
    InputStream in = client.getInputStream();
    try {
      String request = "GET %s HTTP/1.1\r\nHost: x\r\n\r\n".formatted(path);
      client.getOutputStream().write(request.getBytes(US_ASCII));
      while (head.indexOf("\r\n\r\n") < 0) {
        int next = in.read();
        if (next < 0) {
          return -1;
        }
        head.append((char) next);
      }
    } catch (SocketException e) { // Reset, since not all was read.
      return -1;
    }
    Matcher length = LENGTH.matcher(head);
    assertThat(length.find()).as(head.toString()).isTrue();
    in.skipNBytes(Long.parseLong(length.group(1)));
    return Integer.parseInt(head.substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()));
  }

  @Test
  void eachConnectionCountsOnce() throws IOException {
    for (int i = 0; i < LIMIT; i++) {
      assertThat(ask(i % 2 == 0 ? secure() : plain())).isEqualTo(200);
    }
    assertThat(ask(secure())).isEqualTo(503);
    assertThat(ask(plain())).isEqualTo(503);
    for (Socket client : clients) {
      client.close();
    }
    await().atMost(PATIENCE).until(() -> ask(secure()) == 200);
  }

  @Test
  void aClientThatNeverFinishesTheHandshakeIsDisconnected() throws Exception {
    Socket client = plain();
    client.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1});
    long begun = System.nanoTime();
    // A byte now and then keeps a connection from being idle.
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          try {
            client.getOutputStream().write(0);
            return false;
          } catch (IOException e) {
            return true;
          }
        });
    assertThat(System.nanoTime() - begun)
        .isGreaterThan(TlsConnectionFactory.HANDSHAKE_TIME.toNanos());
  }

  @Test
  void plainConnectionsEndWhenTlsIsRequired() throws IOException {
    Socket open = plain();
    Socket secure = secure();
    assertThat(ask(open)).isEqualTo(200);
    assertThat(ask(secure)).isEqualTo(200);

    TestAuthority.replace(directory.resolve(TlsFiles.MODE), "required");

    assertThat(open.getInputStream().read()).isEqualTo(-1);
    assertThat(ask(secure)).isEqualTo(200);
  }

  @Test
  void aKubeletNeedsNoHandshakeAndLearnsNothingElse() throws IOException {
    TestAuthority.replace(directory.resolve(TlsFiles.MODE), "required");
    await().atMost(PATIENCE).until(tls::isRequired);

    Socket kubelet = plain();
    assertThat(ask(kubelet, "/health/live")).isEqualTo(200);
    assertThat(ask(kubelet)).isEqualTo(400);
    assertThat(kubelet.getInputStream().read()).as("the connection is closed").isEqualTo(-1);
    for (String path : List.of("/kv/../health", "/kv/%2e%2e/health/live", "/health/../kv")) {
      assertThat(ask(plain(), path)).as(path).isEqualTo(400);
    }
  }

  /** The first frames may come with the thread that has opened the connection. */
  @Test
  void theThreadThatDecryptsAlsoTakesFrames() {
    try (HttpClient http = HttpClient.newBuilder().sslContext(trust).build()) {
      WebSocket socket =
          http.newWebSocketBuilder()
              .buildAsync(
                  URI.create("wss://%s:%d/stream".formatted(HERE, port.port())),
                  new WebSocket.Listener() {})
              .join();
      try {
        await()
            .until(() -> {
              socket.sendBinary(ByteBuffer.allocate(1), true).join();
              return onReadingThread.take();
            });
      } finally {
        socket.abort();
      }
    }
  }
}
