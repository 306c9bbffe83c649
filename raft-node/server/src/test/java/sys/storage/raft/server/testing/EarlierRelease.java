package sys.storage.raft.server.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.server.TestNode;

/** Holds a cluster's feature level down, as a member of the previous release does. */
public final class EarlierRelease {
  private EarlierRelease() {}

  /** Leaders look at the members so rarely that the level stays what it is. */
  public static MemberOptions withoutLooking() {
    MemberOptions usual = TestNode.options();
    return new MemberOptions(
        usual.core(),
        usual.storage(),
        usual.state(),
        usual.snapshotInterval(),
        usual.snapshotLogBytes(),
        usual.stateBytes(),
        usual.queuedRequests(),
        usual.queuedMessages(),
        Duration.ofHours(1));
  }

  /** The status of a node as an earlier release would give it. */
  public static HttpServer adminPort(
      TestNode node, AtomicInteger asked, Consumer<ObjectNode> change) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/admin/status",
        exchange -> {
          try (exchange) {
            NodeStatus status = ok(node.admin().status(false));
            ObjectNode answer = Json.MAPPER.valueToTree(status);
            change.accept(answer);
            byte[] body = answer.toString().getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            asked.incrementAndGet();
          }
        });
    server.start();
    return server;
  }
}
