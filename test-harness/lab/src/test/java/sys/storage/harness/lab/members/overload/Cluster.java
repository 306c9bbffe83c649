package sys.storage.harness.lab.members.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import sys.storage.harness.lab.members.nodes.NodeProcess;
import sys.storage.harness.lab.members.nodes.Nodes;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.TxnResponse;
import sys.storage.raft.etcdlink.GrpcTls;

/** Three voters and a read replica with the default heap, and well-behaved clients for them. */
final class Cluster implements AutoCloseable {

  /**
   * The default of 300 ms needs a core for each member. Here four members and hundreds of clients
   * may share two cores, and one collection of a full heap can then take most of a second.
   */
  static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

  /** For anything that a healthy cluster does. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  private static final int FILLERS = 6;

  private final Nodes nodes;
  private final HttpClient http;
  private final Map<Role, ManagedChannel> channels = new EnumMap<>(Role.class);
  private final long term;

  /** The token of root, once authentication is enabled. */
  private volatile Optional<String> token = Optional.empty();

  /** Measured once, because {@link Patience} cannot measure on a virtual thread. */
  private final Duration deadline = Patience.stretched(LIMIT);

  private Cluster(Nodes nodes) {
    this.nodes = nodes;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(nodes.tls())
            .build();
    this.term = status(Role.LEADER).term();
    for (Role role : Role.values()) {
      channels.put(role, connect(role));
    }
  }

  static Cluster start(Path root, boolean tls)
      throws IOException, InterruptedException, GeneralSecurityException {
    var setup =
        new Nodes.Setup(
            1, tls, List.of("--election-timeout-millis=" + ELECTION_TIMEOUT.toMillis()));
    var cluster = new Cluster(Nodes.start(root, setup));
    try {
      for (Role role : Role.values()) {
        await("the etcd API of the " + role)
            .atMost(LIMIT)
            .ignoreExceptions()
            .until(() ->
                cluster
                    .kv(role)
                    .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("any")).build())
                    .hasHeader());
      }
      return cluster;
    } catch (AssertionError failure) {
      cluster.close();
      throw failure;
    }
  }

  /** Enables authentication. All later clients and connections act as root. */
  void enableUsers() {
    token = Optional.of(Users.enable(channel(Role.LEADER)));
    for (Role role : Role.values()) {
      channel(role).shutdownNow();
      channels.put(role, connect(role));
      // A login waits until the member knows the users.
      var _ = Users.logInAsRoot(channel(role));
    }
  }

  boolean hasUsers() {
    return token.isPresent();
  }

  NodeProcess node(Role role) {
    return nodes.all().get(role.node());
  }

  NodeStatus status(Role role) {
    return nodes.awaitStatus(node(role));
  }

  Client client(Role role, Client.Manner manner) {
    return new Client(http, node(role), manner, token);
  }

  /** A new connection, which the caller shuts down. */
  ManagedChannel connect(Role role) {
    URI etcd = node(role).etcd();
    var headers = new Metadata();
    token.ifPresent(
        it -> headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), it));
    NettyChannelBuilder channel =
        NettyChannelBuilder.forAddress(etcd.getHost(), etcd.getPort())
            .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
            .maxInboundMessageSize(Integer.MAX_VALUE);
    return (etcd.getScheme().equals("https")
            ? channel.sslContext(GrpcTls.of(nodes.tls()))
            : channel.usePlaintext())
        .build();
  }

  ManagedChannel channel(Role role) {
    return Objects.requireNonNull(channels.get(role));
  }

  /** Its deadline starts now. */
  KVGrpc.KVBlockingStub kv(Role role) {
    return KVGrpc.newBlockingStub(channel(role)).withDeadlineAfter(deadline);
  }

  /** Puts the keys unless they are there, and returns when every member has applied them. */
  DataSet fill(DataSet data) throws InterruptedException, ExecutionException {
    if (kv(Role.LEADER).range(data.range().setCountOnly(true).build()).getCount() != data.keys()) {
      try (ExecutorService fillers = Executors.newFixedThreadPool(FILLERS)) {
        List<Callable<TxnResponse>> batches =
            IntStream.range(0, data.batches())
                .<Callable<TxnResponse>>mapToObj(
                    number -> () -> kv(Role.LEADER).txn(data.batch(number)))
                .toList();
        for (Future<TxnResponse> batch : fillers.invokeAll(batches)) {
          batch.get();
        }
      }
    }
    Arrays.stream(Role.values()).forEach(this::awaitCaughtUp);
    return data;
  }

  /** Waits until a member has applied what the leader has committed by now, or one has ended. */
  void awaitCaughtUp(Role role) {
    long committed =
        await("the status of the leader")
            .atMost(LIMIT)
            .until(
                () -> nodes.status(node(Role.LEADER)),
                status -> status.isPresent() || anyEndsWithin(Duration.ZERO))
            .map(NodeStatus::commitIndex)
            .orElse(0L);
    await("the %s to catch up".formatted(role))
        .atMost(LIMIT)
        .until(() ->
            anyEndsWithin(Duration.ZERO)
                || nodes
                    .status(node(role))
                    .filter(now -> now.appliedIndex() >= committed)
                    .isPresent());
  }

  boolean anyEndsWithin(Duration time) {
    return nodes.anyEndsWithin(time);
  }

  void assertAllSurvived() throws IOException {
    nodes.assertNoneRanOutOfMemory();
    nodes.assertAllRun();
  }

  void assertNoElection() {
    for (Role role : Role.values()) {
      assertThat(status(role).term())
          .as(
              "the term of the %s, with an election timeout of %d ms",
              role, ELECTION_TIMEOUT.toMillis())
          .isEqualTo(term);
    }
  }

  /** Closes the connections of all clients, and waits until all queues and shares are empty. */
  void disconnectAndAwaitNoLeftovers() {
    disconnect();
    nodes.all().forEach(member -> Leftovers.awaitNone(member, nodes.tls()));
  }

  private void disconnect() {
    channels.values().forEach(ManagedChannel::shutdownNow);
    http.shutdownNow();
  }

  @Override
  public void close() {
    disconnect();
    nodes.close();
  }
}
