package sys.storage.raft.server.http.jetty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import io.javalin.config.JavalinConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestHolders;
import sys.storage.raft.server.http.RequestMemory;
import sys.storage.raft.server.process.telemetry.LogSetup;

class HttpPortTest {

  static {
    LogSetup.configure("warn", "text");
  }

  private static final int LIMIT = 5;
  private static final String LONG_HEADER = "x".repeat(3 * PortBuffers.RESPONSE_HEAD_BYTES);

  /** With this heap, an internal port has memory for one value of 1 MiB. */
  private final MemoryAccount memory = TestAccounts.withHeap(64 << 20);

  private final List<Client> clients = new ArrayList<>();
  private final HttpPort port =
      HttpPort.open(
          "test",
          Entrance.LOOPBACK,
          0,
          memory,
          LIMIT,
          Optional.empty(),
          config -> {
            config.routes.get("/health", ctx -> ctx.result("well"));
            config.routes.get("/long-header", ctx -> ctx.header("Long", LONG_HEADER));
            config.routes.get("/kv", ctx -> ctx.result("value"));
            config.routes.put(
                "/kv", ctx -> ctx.result("" + RequestBodyReader.read(ctx, 1 << 20).length));
            config.routes.get(
                "/headers-first",
                ctx -> {
                  ctx.res().flushBuffer();
                  ctx.result("value");
                });
            config.routes.get(
                "/large",
                ctx -> {
                  RequestMemory.of(ctx).take(1 << 20);
                  ctx.result(new byte[1 << 20]);
                });
          });

  /** Lets all requests go the usual way. */
  static final class TakesNothing extends FastPathHandler {
    @Override
    protected boolean take(Request request, Response response, Callback callback) {
      return false;
    }
  }

  /** One connection. */
  private record Client(Socket socket, BufferedReader in) {

    /** The status line and the headers. */
    List<String> ask(String request) throws IOException {
      send(request + " HTTP/1.1\r\nHost: x\r\n\r\n");
      return head();
    }

    void send(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    List<String> head() throws IOException {
      var lines = new ArrayList<String>();
      for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
        lines.add(line);
      }
      return lines;
    }
  }

  @AfterEach
  void close() throws IOException {
    for (Client client : clients) {
      client.socket().close();
    }
    port.close();
  }

  private Client connect() throws IOException {
    return connect(port);
  }

  private Client connect(HttpPort port) throws IOException {
    var socket = new Socket();
    socket.setReceiveBufferSize(4_096);
    socket.setSoTimeout(120_000);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port.port()));
    var client =
        new Client(
            socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1)));
    clients.add(client);
    return client;
  }

  @Test
  void responseHeadersMayExceedTheirFirstBuffer() throws IOException {
    assertThat(connect().ask("GET /long-header"))
        .contains("HTTP/1.1 200 OK", "Long: " + LONG_HEADER);
  }

  @Test
  void beyondTheLimitOfConnectionsNewcomersAreToldSoAndHealthChecksAnswered() throws IOException {
    for (int i = 0; i < LIMIT; i++) {
      assertThat(connect().ask("GET /kv").getFirst()).contains("200");
    }

    assertThat(connect().ask("GET /kv"))
        .contains("HTTP/1.1 503 Service Unavailable", "Retry-After: 1", "Connection: close");
    assertThat(connect().ask("GET /health")).contains("HTTP/1.1 200 OK", "Connection: close");

    clients.getFirst().socket().close();
    await().until(() -> connect().ask("GET /kv").getFirst().contains("200"));
  }

  @Test
  void aClientWithItsShareOfConnectionsIsToldSo() throws IOException {
    try (HttpPort divided =
        HttpPort.open(
            "test",
            Entrance.LOOPBACK,
            0,
            new HttpPort.PortMemory(memory, Share.CONNECTIONS, Share.REQUESTS, RequestHolders.NONE),
            ClientQuota.divided(Limit.HTTP_CONNECTIONS, LIMIT, 1),
            Optional.empty(),
            Optional.empty(),
            config -> config.routes.get("/kv", ctx -> ctx.result("value")))) {
      assertThat(connect(divided).ask("GET /kv").getFirst()).contains("200");
      Client second = connect(divided);
      assertThat(second.ask("GET /kv").getFirst()).contains("503");
      assertThat(second.in().readLine()).contains("1 connections are open from one address");
    }
  }

  /** Java's own client offers HTTP/2 so with its first request. */
  @Test
  void anUpgradeThatIsNotUnderstoodIsPassedOver() throws IOException {
    Client client = connect();
    client.send(
        "PUT /kv HTTP/1.1\r\nHost: x\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
            + "HTTP2-Settings: AAEAAEAA\r\nContent-Length: 1\r\n\r\nx");
    assertThat(client.head().getFirst()).contains("200");
    assertThat(
            connect()
                .ask("GET /kv HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nX: y")
                .getFirst())
        .doesNotContain("500");
  }

  /** All requests go on to threads that may wait. */
  @Test
  void requestsThatWaitKeepNoThreadFromOthers() throws Exception {
    var end = new CountDownLatch(1);
    try (HttpPort quick =
        openWith(
            new TakesNothing(),
            config -> {
              config.routes.get("/kv", ctx -> ctx.result("value"));
              config.routes.get("/wait", _ -> end.await());
            })) {
      for (int i = 0; i < 300; i++) {
        connect(quick).send("GET /wait HTTP/1.1\r\nHost: x\r\n\r\n");
      }

      assertThat(connect(quick).ask("GET /kv").getFirst()).contains("200");
      end.countDown();
    }
  }

  /** The fast path neither reads the body nor passes the request to the regular path. */
  @ParameterizedTest
  @ValueSource(ints = {204, 500})
  void aRequestThatEndsOnTheFastPathFreesItsMemory(int status) throws IOException {
    var held = new AtomicLong();
    var fastPath =
        new FastPathHandler() {
          @Override
          protected boolean take(Request request, Response response, Callback callback) {
            held.set(used(Share.BUFFERS));
            if (status == 500) {
              throw new IllegalStateException("a fault for the test");
            }
            response.setStatus(status);
            callback.succeeded();
            return true;
          }
        };
    try (HttpPort quick = openWith(fastPath, _ -> {})) {
      Client client = connect(quick);
      client.send("PUT /kv HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\nx");

      assertThat(client.head().getFirst()).contains("" + status);
      assertThat(held).hasPositiveValue();
      await().until(() -> used(Share.BUFFERS) + used(Share.CONNECTIONS) == 0);
    }
  }

  private long used(Share share) {
    return memory.pool(share).usage().usedBytes();
  }

  private HttpPort openWith(FastPathHandler fastPath, Consumer<JavalinConfig> routes) {
    return HttpPort.open(
        "test",
        Entrance.LOOPBACK,
        0,
        new HttpPort.PortMemory(memory, Share.CONNECTIONS, Share.REQUESTS, RequestHolders.NONE),
        ClientQuota.shared(1_000),
        Optional.empty(),
        Optional.of(fastPath),
        routes);
  }

  @Test
  void anAnswerMayBeginWithItsHeadersAlone() throws IOException {
    Client client = connect();
    assertThat(client.ask("GET /headers-first").getFirst()).contains("200");
    assertThat(client.in().readLine()).isEqualTo("5");
    assertThat(client.in().readLine()).isEqualTo("value");
  }

  @Test
  void memoryIsFreeAgainBeforeASlowReaderHasTakenItsAnswer() throws IOException {
    Client slow = connect();
    assertThat(slow.ask("GET /large").getFirst()).contains("200");

    assertThat(connect().ask("GET /large").getFirst()).contains("200");
    assertThat(slow.in().skip(1 << 20)).isPositive();
  }

  @Test
  void aBodyOnItsWayTakesNoMemoryFromOthers() throws IOException {
    String put = "PUT /kv HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n".formatted(1 << 20);
    Client slow = connect();
    slow.send(put + "x".repeat(500_000));

    Client fast = connect();
    fast.send(put + "x".repeat(1 << 20));
    assertThat(fast.head().getFirst()).contains("200");

    slow.send("x".repeat((1 << 20) - 500_000));
    assertThat(slow.head().getFirst()).contains("200");
  }

  /** An idle timeout does not see a byte now and then. */
  @Test
  @Tag("slow")
  void aHeadThatNeverEndsIsNotWaitedFor() throws IOException {
    List<Client> slow = List.of(connect(), connect(), connect());
    slow.get(0).send("GET /kv HTTP/1.1\r\nHost: x\r\nX-A: ");
    assertThat(slow.get(1).ask("GET /kv").getFirst()).contains("200");
    List<String> drops = List.of("x", "X", "\r\n");
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(Duration.ofMinutes(2))
        .until(() -> {
          for (int i = 0; i < slow.size(); i++) {
            trickle(slow.get(i), drops.get(i));
          }
          return slow.stream().allMatch(client -> client.socket().isClosed());
        });
  }

  private static void trickle(Client client, String drop) throws IOException {
    try {
      if (!client.socket().isClosed()) {
        client.send(drop);
      }
    } catch (SocketException e) {
      client.socket().close(); // The port has closed its side.
    }
  }
}
