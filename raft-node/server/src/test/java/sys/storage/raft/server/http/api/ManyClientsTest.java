package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.raft.server.ProcessTest;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.RealNode;

/** More clients than a node has memory for, if each took what it might: in a process of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManyClientsTest {

  private static final int CONNECTIONS = 1_500;
  private static final int SLOW_CLIENTS = 120;
  private static final String LARGE = "v".repeat(1_000_000);

  private final List<Socket> sockets = new ArrayList<>();
  private final List<RealNode> nodes = new ArrayList<>();

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    RealNode node =
        RealNode.start(1, root, MemberLauncher.onFreePorts(), "", Map.of()).awaitListening();
    nodes.add(node);
    ProcessTest.born(node);
  }

  @AfterAll
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    nodes.forEach(RealNode::close);
  }

  private URI api() {
    return nodes.getFirst().api();
  }

  private Socket connect(String request) throws IOException {
    var socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(4_096);
    socket.setSoTimeout(120_000);
    socket.connect(new InetSocketAddress(api().getHost(), api().getPort()));
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    return socket;
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), ISO_8859_1);
  }

  @Test
  void connectionsThatAreUsedAgainStaySmall() throws IOException {
    String ask = "GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n";
    for (int i = 0; i < CONNECTIONS; i++) {
      Socket socket = connect(ask);
      assertThat(status(socket)).isEqualTo("HTTP/1.1 200");
      socket.getInputStream().skipNBytes(socket.getInputStream().available());
      socket.getOutputStream().write(ask.getBytes(ISO_8859_1));
      assertThat(status(socket)).isEqualTo("HTTP/1.1 200");
    }
  }

  @Test
  void slowReadersAndWritersCostOthersNothing() throws Exception {
    assertThat(Http.put(api().resolve("/kv/large"), LARGE).statusCode()).isEqualTo(200);
    for (int i = 0; i < SLOW_CLIENTS; i++) {
      String accept = i % 2 == 0 ? "Accept: application/octet-stream\r\n" : "";
      connect("GET /kv/large HTTP/1.1\r\nHost: x\r\n" + accept + "\r\n");
      connect(
          "PUT /kv/slow HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
              + "Content-Length: 1000000\r\n\r\n{\"value\":\""
              + "v".repeat(100_000));
    }

    assertThat(Http.put(api().resolve("/kv/other"), LARGE).statusCode()).isEqualTo(200);
    assertThat(Http.get(api().resolve("/kv/other")).statusCode()).isEqualTo(200);
  }
}
