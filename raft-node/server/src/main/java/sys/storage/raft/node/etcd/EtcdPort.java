package sys.storage.raft.node.etcd;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.util.TransmitStatusRuntimeExceptionInterceptor;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import sys.storage.raft.node.gateway.Gateway;
import sys.storage.raft.node.gateway.MonitoringEndpoints;
import sys.storage.raft.node.http.ClientQuota;
import sys.storage.raft.node.http.RequestMemoryBudget;
import sys.storage.raft.node.jetty.HttpPort;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.Passwords;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.telemetry.NodeMetrics;
import sys.storage.raft.node.telemetry.RequestMetrics;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.transport.PeerAddresses;

/** The port that speaks the protocol of etcd. */
public final class EtcdPort implements AutoCloseable {

  private static final int FLOW_WINDOW_BYTES = 256 << 10;
  private static final int PAGE_BYTES = 8 << 10;

  /** Netty allocates memory in chunks of {@code PAGE_BYTES << CHUNK_ORDER} bytes. */
  private static final int CHUNK_ORDER = 5;

  /** How many buffers each thread caches for reuse. */
  private static final int SMALL_BUFFERS = 64;

  private static final int LARGE_BUFFERS = 16;
  private static final long ANSWER_MILLIS = 1_000;

  /**
   * gRPC's logger, which is limited to severe messages because gRPC warns about every client that
   * disconnects during a call. This field holds a strong reference, because a logger loses its
   * level when it is garbage-collected.
   */
  private static final Logger GRPC_LOG = Logger.getLogger("io.grpc.netty");

  private final int port;
  private final PortLifecycle lifecycle;
  private final EventLoopGroup threads;
  private final EtcdRequestRouter leader;

  private EtcdPort(
      int port, PortLifecycle lifecycle, EventLoopGroup threads, EtcdRequestRouter leader) {
    this.port = port;
    this.lifecycle = lifecycle;
    this.threads = threads;
    this.leader = leader;
  }

  /**
   * @param tls empty if the node does not use TLS
   * @param metrics records the calls, and is also served on this port
   * @param connectionsPerClient see {@link ClientQuota#divided}
   * @throws IOException if the port cannot be opened
   */
  public static EtcdPort open(
      RaftNode node,
      KeyValueState state,
      PeerAddresses addresses,
      Store store,
      Passwords passwords,
      Optional<NodeTls> tls,
      NodeMetrics metrics,
      int connectionsPerClient,
      String bindAddress,
      int port)
      throws IOException {
    GRPC_LOG.setLevel(Level.SEVERE);
    var self = new LocalMember(node);
    Optional<OptionalTlsNegotiator> channels = tls.map(OptionalTlsNegotiator::new);
    var credentials = new CallerAuthenticator(state, channels);
    EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    var leader = new EtcdRequestRouter(node, addresses, store, tls, credentials, threads);
    var fresh = new LinearizableQueryExecutor(self, leader, store, () -> store.readable(false));
    // A standby cluster refuses linearizable reads, but users must still be able to log in there
    // for serializable reads and watches. Queries about users and roles therefore wait only for
    // this cluster's latest state, which may be behind that of the primary cluster.
    var accounts = new LinearizableQueryExecutor(self, leader, store, () -> store.current(false));
    var keys = new KvService(state, self, leader, fresh, credentials, RequestMemoryBudget.ofHeap());
    var leases = new LeaseService(node, state, leader, credentials);
    var watches = new WatchService(state, self, credentials);
    RequestMetrics.watches(metrics.registry(), "etcd", watches::open);
    var line = new LockQueue(state, keys, leases);
    var inboundLimiter = new InboundRequestLimiter();
    var calls = new InFlightCallTracker();
    ClientQuota quota =
        ClientQuota.divided("etcd", HttpPort.clientConnections(), connectionsPerClient)
            .showIn(metrics.registry());
    var unused =
        threads.scheduleWithFixedDelay(
            () -> {
              inboundLimiter.endSlowOnes();
              channels.ifPresent(OptionalTlsNegotiator::endForbidden);
              store.connect();
            },
            1,
            1,
            TimeUnit.SECONDS);
    var tracers = List.of(new CallMetrics(metrics.registry()), new GrpcCallLogger());
    List<ServerServiceDefinition> services =
        Stream.of(
                keys,
                leases,
                watches,
                new ClusterService(self, addresses, tls),
                new MaintenanceService(state, self, store, credentials),
                new AuthService(state, leader, accounts, credentials, passwords),
                new LockService(line),
                new ElectionService(state, line),
                new HealthStatusManager().getHealthService(),
                ProtoReflectionServiceV1.newInstance())
            .map(
                service ->
                    ServerInterceptors.intercept(
                        service,
                        TransmitStatusRuntimeExceptionInterceptor.instance(),
                        inboundLimiter,
                        new AuthorizationInterceptor(state, credentials),
                        credentials,
                        new CallHeadersInterceptor(),
                        calls)) // The last interceptor runs first.
            .toList();
    var pages =
        new MonitoringEndpoints(
            MaintenanceService.PROTOCOL_VERSION, new MemberHealth(node, keys), metrics::scrape);
    var gateway = new Gateway(services, tracers, pages, RequestMemoryBudget.ofHeap());
    var address = new InetSocketAddress(bindAddress, port);
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(address)
            .bossEventLoopGroup(threads)
            .workerEventLoopGroup(threads)
            .channelFactory(() -> new ConnectionLimitingServerChannel(quota, channels, gateway))
            .withChildOption(
                ChannelOption.ALLOCATOR,
                new PooledByteBufAllocator(
                    true, 1, 1, PAGE_BYTES, CHUNK_ORDER, SMALL_BUFFERS, LARGE_BUFFERS, false))
            .directExecutor() // Nothing in the services blocks.
            .flowControlWindow(FLOW_WINDOW_BYTES)
            .maxInboundMessageSize(Gateway.MAX_REQUEST_BYTES)
            .permitKeepAliveTime(5, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .addServices(services.stream().map(MalformedRequestGuard::of).toList());
    tracers.forEach(builder::addStreamTracerFactory);
    Server server = builder.build();
    Runnable endStreams =
        () -> {
          watches.close();
          leases.close();
          gateway.close();
        };
    try {
      return new EtcdPort(
          port, new PortLifecycle(node, server, address, endStreams, calls::stop), threads, leader);
    } catch (IOException e) {
      server.shutdownNow();
      end(threads, leader);
      throw e;
    }
  }

  private static void end(EventLoopGroup threads, EtcdRequestRouter leader) {
    leader.close();
    var unused = threads.shutdownGracefully(0, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the port number. The port listens only while the node is a member of a cluster. */
  public int port() {
    return port;
  }

  /** Ends the streams, waits briefly for other responses to be sent, and closes the port. */
  @Override
  public void close() {
    lifecycle.close();
    end(threads, leader);
  }
}
