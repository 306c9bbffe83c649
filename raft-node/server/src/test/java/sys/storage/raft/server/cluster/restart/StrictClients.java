package sys.storage.raft.server.cluster.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.admin.adminapi.AdvertisedUrls;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Clients of every port and protocol. They go to another member only if their request has certainly
 * not been executed, and record everything else as a failure.
 */
final class StrictClients implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final long PAUSE_MILLIS = 5;

  private final List<TestNode> members;
  private final ManagedChannel channel;
  private final KvClient java;
  private final Map<URI, StreamClient> streams = new ConcurrentHashMap<>();
  private final Map<String, AtomicLong> successes = new ConcurrentHashMap<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean ended;

  private interface Request {
    /** Returns false if the member has refused the request without executing it. */
    boolean send(TestNode member) throws Exception;
  }

  /** Each writer has the key of its name. */
  StrictClients(TestCluster cluster) {
    members = cluster.nodes();
    java = cluster.client();
    channel =
        NettyChannelBuilder.forTarget(
                members.stream().map(TestNode::etcd).collect(Collectors.joining(",", "ip:///", "")))
            .defaultLoadBalancingPolicy("round_robin")
            .usePlaintext()
            .build();
    repeat("grpc", _ -> grpcPut());
    repeat("http", member -> isOk(Http.put(member.api().resolve("/kv/http"), "v")));
    repeat("gateway", StrictClients::gatewayPut);
    repeat("stream", this::streamPut);
    repeat("java", _ -> javaPut());
    repeat("admin", member -> isOk(Http.get(member.adminUri().resolve(AdvertisedUrls.PATH))));
  }

  /** The stub waits for a connection and requires a leader, as Kubernetes' client does. */
  private boolean grpcPut() {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return KVGrpc.newBlockingStub(channel)
        .withWaitForReady()
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .withDeadlineAfter(LIMIT)
        .put(PutRequest.newBuilder().setKey(bytes("grpc")).build())
        .hasHeader();
  }

  private static boolean gatewayPut(TestNode member) throws Exception {
    String key = Base64.getEncoder().encodeToString(bytes("gateway").toByteArray());
    URI put = URI.create("http://" + member.etcd() + "/v3/kv/put");
    return isOk(Http.postJson(put, "{\"key\":\"%s\"}".formatted(key)));
  }

  private boolean javaPut() {
    assertThat(java.put("java", new byte[1])).isInstanceOf(Outcome.Done.class);
    return true;
  }

  private boolean streamPut(TestNode member) throws Exception {
    StreamClient stream = streams.get(member.api());
    if (stream == null || !stream.isOpen()) {
      stream = StreamClient.connectForwarding(TestNode.HTTP, member.api(), Optional.empty(), LIMIT);
      streams.put(member.api(), stream);
    }
    byte[] key = bytes("stream").toByteArray();
    StreamReply.Status status =
        stream.ask(id -> new StreamRequest.Put(id, new UUID(0, 0), 0, key, key), LIMIT).status();
    assertThat(status)
        .isIn(StreamReply.Status.OK, StreamReply.Status.NO_LEADER, StreamReply.Status.NOT_LEADER);
    return status == StreamReply.Status.OK;
  }

  private static boolean isOk(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return true;
  }

  private void repeat(String name, Request request) {
    var count = new AtomicLong();
    successes.put(name, count);
    Runnable loop =
        () -> {
          for (int turn = 0; !ended; turn++) {
            TestNode member = members.get(turn % members.size());
            try {
              Thread.sleep(PAUSE_MILLIS);
              count.addAndGet(request.send(member) ? 1 : 0);
            } catch (Exception | AssertionError e) {
              List<Throwable> causes = Throwables.getCausalChain(e);
              if (e instanceof StatusRuntimeException
                  || causes.stream().noneMatch(ConnectException.class::isInstance)) {
                failures.add(name + ": " + causes);
              }
            }
          }
        };
    threads.add(Thread.ofPlatform().name(name).start(loop));
  }

  /** Waits until every client has had further successes. */
  void awaitProgress() {
    successes.forEach((name, count) -> {
      long wanted = count.get() + 2L * members.size();
      await(name).atMost(PATIENCE).until(() -> count.get() >= wanted || !failures.isEmpty());
    });
  }

  long successes(String client) {
    return Objects.requireNonNull(successes.get(client)).get();
  }

  List<String> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() {
    ended = true;
    threads.forEach(Uninterruptibles::joinUninterruptibly);
    streams.values().forEach(StreamClient::close);
    java.close();
    channel.shutdownNow();
  }
}
