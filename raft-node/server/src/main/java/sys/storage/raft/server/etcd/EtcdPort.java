package sys.storage.raft.server.etcd;

import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.standby.etcd.SharedEtcdPort;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.etcd.gateway.MonitoringEndpoints;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.Drainable;
import sys.storage.raft.server.process.telemetry.NodeMetrics;
import sys.storage.raft.server.process.telemetry.RequestMetrics;

/** The port that speaks the protocol of etcd. */
public final class EtcdPort implements Drainable, AutoCloseable {

  /** The heap of an idle HTTP/2 connection, without TLS and with it. */
  private static final int CONNECTION_BYTES = 8 << 10;

  private static final int TLS_CONNECTION_BYTES = 13 << 10;

  private static final long ANSWER_MILLIS = 1_000;

  private final int port;
  private final EtcdServer server;
  private final LockQueue locks;
  private final PortLifecycle lifecycle;
  private final EventLoopGroup threads;
  private final MemberHealth health;

  /**
   * What the user has set for this member's port.
   *
   * @param connectionsPerClient see {@link ClientQuota#divided}
   * @param maxTxnOperations the most comparisons in a transaction, and operations in each branch
   * @param progressInterval the time between the progress notifications of a watch
   */
  public record Options(
      int connectionsPerClient, int maxTxnOperations, Duration progressInterval) {}

  private EtcdPort(
      int port,
      EtcdServer server,
      LockQueue locks,
      PortLifecycle lifecycle,
      EventLoopGroup threads,
      MemberHealth health) {
    this.server = server;
    this.locks = locks;
    this.port = port;
    this.lifecycle = lifecycle;
    this.threads = threads;
    this.health = health;
  }

  /**
   * Opens the port once the member belongs to a cluster.
   *
   * @throws IOException if the port is required at the start and cannot be opened
   */
  public static EtcdPort open(
      PortContext context, Options options, PortBinding binding, SharedEtcdPort shared)
      throws IOException {

    ReadableState state = context.cluster().state();
    Store store = context.cluster().store();
    NodeMetrics metrics = context.metrics();
    MemoryAccount account = context.account();
    NodeView node = store.node();
    Optional<OptionalTlsNegotiator> channels = context.tls().map(OptionalTlsNegotiator::new);
    var authenticator = new CallerAuthenticator(state, context.tokens(), channels);
    EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    var data = new DataServices(state, store, authenticator, options, threads);
    WatchService watches = data.watches;
    RequestMetrics.watches(metrics.registry(), "etcd", watches::open);
    EtcdMetrics.register(metrics.registry(), node, state);
    var queueKeys = new QueueKeys(data.keys, data.leases);
    var queue = new LockQueue(state, queueKeys, data.self);
    ClientQuota quota =
        ClientQuota.divided(
                Limit.ETCD_CONNECTIONS,
                account.limits().connectionsPerPort(),
                options.connectionsPerClient())
            .charging(account, context.tls().isPresent() ? TLS_CONNECTION_BYTES : CONNECTION_BYTES)
            .showIn(metrics.registry(), "etcd");
    context.holdings().add(quota.allowance());
    context.holdings().countWatchesOfEtcdApi(watches::openByHolder);

    List<ServerServiceDefinition> services =
        data.guardedWith(
            new ClusterService(data.self, data.queries, context.addresses(), context.tls()),
            new MaintenanceService(state, data.self, store, context.alarms(), authenticator),
            new AuthService(
                state,
                data.commands,
                data.queries,
                authenticator,
                context.passwords(),
                context.internal()),
            new LockService(queue, queueKeys),
            new ElectionService(state, queue, queueKeys, authenticator),
            new InspectionService(state, store, context.usage(), context.log(), data.authenticator),
            new QuotaService(state, data.commands, data.authenticator),
            new HealthStatusManager().getHealthService(),
            ProtoReflectionServiceV1.newInstance());
    var callMetrics = new CallMetrics(metrics.registry(), services);
    metrics.beforeScrape(callMetrics::registerAll);
    var health = new MemberHealth(node, context.alarms(), data.keys, account);
    var pages =
        new MonitoringEndpoints(MaintenanceService.PROTOCOL_VERSION, health, metrics::scrape);
    InetSocketAddress address = binding.address();
    var server =
        new EtcdServer(
            address,
            context.entrance(),
            threads,
            new EtcdServer.Api(services, callMetrics, context.clientLog(), pages),
            context.gate()::whenOpen,
            account,
            quota,
            channels);
    var _ =
        threads.scheduleWithFixedDelay(
            () -> {
              server.cutOffStalledClients();
              data.leaderRequirement.tick();
              data.trustRequirement.endStreams(server::callsInProgress);
              channels.ifPresent(OptionalTlsNegotiator::endForbidden);
            },
            1,
            1,
            TimeUnit.SECONDS);
    var _ =
        threads.scheduleWithFixedDelay(
            watches::tick, 0, watches.tickMillis(), TimeUnit.MILLISECONDS);
    Runnable endStreams =
        () -> {
          watches.close();
          queue.close();
        };
    try {
      return new EtcdPort(
          address.getPort(),
          server,
          queue,
          new PortLifecycle(node, server, binding, shared, endStreams, server::failCalls),
          threads,
          health);
    } catch (IOException e) {
      server.shutdownNow();
      end(threads);
      throw e;
    }
  }

  private static void end(EventLoopGroup threads) {
    var _ = threads.shutdownGracefully(0, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the port number. The port listens only while the node is a member of a cluster. */
  public int port() {
    return port;
  }

  MemberHealth health() {
    return health;
  }

  /** Counts the connections and calls so far. */
  public long arrivals() {
    return server.arrivals();
  }

  @Override
  public void sendClientsAway() {
    server.sendClientsAway();
    locks.sendWaitersAway();
  }

  @Override
  public boolean isDrained() {
    return server.isDrained();
  }

  /** Ends the streams, waits briefly for other responses to be sent, and closes the port. */
  @Override
  public void close() {
    lifecycle.close();
    end(threads);
  }
}
