package sys.storage.raft.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.google.protobuf.ByteString;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.process.NodeProcess;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.Route;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;

/** Three members that speak nothing but TLS, with each other and with all clients. */
@Tag("long")
public class TlsClusterTest {

  private final Path root;

  TlsClusterTest(@TempDir Path root) {
    this.root = root;
  }

  private TlsFixture cluster() throws IOException {
    var tls = new TlsFixture(root);
    for (String name : List.of("n0", "n1", "n2")) {
      tls.give(name, "required");
    }
    tls.cluster.growWithEtcd(3);
    return tls;
  }

  @Test
  void everyClientIsServed() throws Exception {
    try (var tls = cluster()) {
      try (var client = new KvClient(tls.cluster.clientOptions(), tls.trust)) {
        assertThat(client.put("kv", new byte[] {1})).isInstanceOf(Outcome.Done.class);
        assertThat(client.get("kv", Consistency.LINEARIZABLE)).isInstanceOf(Outcome.Done.class);
      }
      TestNode follower = tls.cluster.follower();
      try (var etcd = new EtcdClient(follower.etcd(), trusting(tls))) {
        ByteString key = ByteString.copyFromUtf8("etcd");
        var keys = etcd.keys.withDeadlineAfter(PATIENCE);
        keys.put(PutRequest.newBuilder().setKey(key).setValue(key).build());
        assertThat(keys.range(RangeRequest.newBuilder().setKey(key).build()).getKvsList())
            .singleElement()
            .satisfies(found -> assertThat(found.getValue()).isEqualTo(key));
      }
      assertThat(putByStream(tls, tls.cluster.leader()).status()).isEqualTo(StreamReply.Status.OK);
      StreamReply refusal = putByStream(tls, follower);
      assertThat(refusal.status()).isEqualTo(StreamReply.Status.NOT_LEADER);
      assertThat(new String(refusal.payload(), UTF_8))
          .isEqualTo(tls.cluster.leader().api().toString());

      NodeStatus.Tls status = ok(follower.admin().status(false)).tls().orElseThrow();
      assertThat(status.mode()).isEqualTo("required");
      assertThat(status.digest()).isPresent();
      assertThat(tls.get(follower.api().resolve("/metrics")).body())
          .contains(
              "raft_tls_certificate_not_after_seconds "
                  + (double) Instant.parse(status.notAfter()).getEpochSecond());
    }
  }

  private static StreamReply putByStream(TlsFixture tls, TestNode node) throws Exception {
    try (var stream = StreamClient.connect(TlsFixture.http(tls.trust), node.api(), PATIENCE)) {
      return stream.ask(
          id -> new StreamRequest.Put(id, TestCluster.ID, 1, "s".getBytes(UTF_8), new byte[] {1}),
          PATIENCE);
    }
  }

  public static SslContext trusting(TlsFixture tls) throws IOException {
    return GrpcSslContexts.forClient()
        .trustManager(tls.authority.file(tls.directory("n0")).toFile())
        .build();
  }

  @Test
  void aWriteAtAFollowerReachesTheLeader() throws Exception {
    try (var tls = cluster()) {
      TestNode follower = tls.cluster.follower();
      for (String key : List.of("small", "x".repeat(2_000))) {
        var written = tls.put(follower.api().resolve("/kv/" + key), "v");
        assertThat(written.statusCode()).as(written.body()).isEqualTo(200);
      }
      var refused = tls.put(follower.api().resolve("/kv/a"), "v", KvHeaders.NO_FORWARD, "true");
      assertThat(refused.statusCode()).isEqualTo(421);
      assertThat(refused.body()).contains(tls.cluster.leader().api().toString());
    }
  }

  @Test
  void noPortSpeaksPlainText() throws Exception {
    try (var tls = cluster()) {
      Map<String, Integer> ports = ports(tls.cluster.node("n1").process());
      assertThat(ports).hasSize(4);
      var log = new LogWatch();
      for (Map.Entry<String, Integer> port : ports.entrySet()) {
        for (String words :
            List.of("GET /kv/k HTTP/1.1\r\nHost: x\r\n\r\n", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")) {
          // Where kubelets ask for health, there are words for those who ask for more.
          assertThat(answer(port.getValue(), words))
              .as(port.getKey())
              .matches(
                  switch (port.getKey()) {
                    case "clientPort" -> "|HTTP/1.1 [45].*";
                    // HTTP/2 begins with the server's settings, and each call is then refused.
                    case "etcdPort" -> words.startsWith("PRI") ? "(?s).*" : "HTTP/1.1 401.*";
                    default -> "";
                  });
        }
        assertThatThrownBy(() -> distrust(port.getValue())).isInstanceOf(SSLException.class);
      }
      log.close();
      log.assertQuiet();
    }
  }

  /** Begins TLS as a client that does not know the cluster's authority. */
  private static void distrust(int port) throws IOException {
    try (var socket =
        (SSLSocket) SSLSocketFactory.getDefault().createSocket(TlsFixture.HOST, port)) {
      socket.startHandshake();
    }
  }

  /** All ports that a node names, so that none is forgotten. */
  private static Map<String, Integer> ports(NodeProcess process) throws Exception {
    var ports = new TreeMap<String, Integer>();
    for (Method method : NodeProcess.class.getDeclaredMethods()) {
      if (method.getName().endsWith("Port") && method.getParameterCount() == 0) {
        method.setAccessible(true);
        ports.put(
            method.getName(),
            switch (method.invoke(process)) {
              case OptionalInt port -> port.orElseThrow();
              case Object port -> (Integer) port;
            });
      }
    }
    return ports;
  }

  /** The first line of the answer; nothing when the connection is closed without one. */
  private static String answer(int port, String words) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(120_000);
      socket.getOutputStream().write(words.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .lines()
          .findFirst()
          .orElse("");
    } catch (SocketException e) { // Reset, since not all words were read.
      return "";
    }
  }

  /** Returns when the watch stands. */
  private static CompletableFuture<Throwable> watch(EtcdClient client) throws Exception {
    var begun = new CompletableFuture<WatchResponse>();
    var ended = new CompletableFuture<Throwable>();
    WatchGrpc.newStub(client.channel())
        .watch(
            new StreamObserver<>() {
              @Override
              public void onNext(WatchResponse answer) {
                begun.complete(answer);
              }

              @Override
              public void onError(Throwable cause) {
                ended.complete(cause);
              }

              @Override
              public void onCompleted() {
                ended.completeExceptionally(new AssertionError("ended in order"));
              }
            })
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                .build());
    assertThat(begun.get().getCreated()).isTrue();
    return ended;
  }

  @Test
  void clientsWithoutACertificateAreTurnedAwayWhereOneIsAsked() throws Exception {
    try (var tls = new TlsFixture(root)) {
      tls.give("n0", "required");
      tls.cluster.growWithEtcd(1);
      TestNode node = tls.cluster.node("n0");
      assertThat(tls.get(node.api().resolve("/kv")).statusCode()).isEqualTo(200);
      var http = TlsFixture.http(tls.trust);
      var stream = StreamClient.connect(http, node.api(), PATIENCE);
      var watcher = new EtcdClient(node.etcd(), trusting(tls));
      CompletableFuture<Throwable> endOfWatch = watch(watcher);

      TestAuthority.replace(
          tls.directory("n0").resolve(TlsFiles.CLIENT_CERTIFICATES), "required\n");

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThat(tls.get(node.api().resolve("/kv")).statusCode()).isEqualTo(401));
      await().atMost(PATIENCE).until(() -> !stream.isOpen());
      assertThat(endOfWatch).succeedsWithin(PATIENCE);
      watcher.close();
      assertThatThrownBy(() -> StreamClient.connect(http, node.api(), PATIENCE))
          .isInstanceOf(WebSocketHandshakeException.class);
      for (String path :
          List.of("/metrics", "/status", "/kv/a", "/nothing", "/kv?prefix=/health")) {
        assertThat(tls.get(node.api().resolve(path)).statusCode()).as(path).isEqualTo(401);
      }
      var plain = URI.create("http://127.0.0.1:" + node.api().getPort());
      List<Route> routes = Route.ofClients(node);
      assertThat(routes).contains(new Route("PUT", "/kv/x"), new Route("GET", "/stream"));
      for (Route route : routes) {
        boolean isHealth =
            List.of("/health", "/health/live", "/health/ready", "/state").contains(route.path());
        assertThat(route.ask(http, node.api()).statusCode())
            .as("%s without a certificate", route)
            .isEqualTo(isHealth ? 200 : 401);
        assertThat(route.ask(http, plain).statusCode())
            .as("%s in plain text", route)
            .isEqualTo(isHealth ? 200 : 400);
      }
      assertThat(ok(node.admin().status(false)).tls()).isPresent();
      var shown = tls.authority.showing(root, tls.authority.issue("a client"));
      assertThat(TlsFixture.get(TlsFixture.http(shown), node.api().resolve("/kv")).statusCode())
          .isEqualTo(200);
      try (var etcd = new EtcdClient(node.etcd(), trusting(tls))) {
        var keys = KVGrpc.newBlockingStub(etcd.channel()).withDeadlineAfter(PATIENCE);
        RangeRequest any = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        assertThatThrownBy(() -> keys.range(any)).hasMessageContaining("UNAVAILABLE");
      }
    }
  }
}
