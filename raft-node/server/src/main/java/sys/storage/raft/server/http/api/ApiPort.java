package sys.storage.raft.server.http.api;

import io.javalin.config.JavalinConfig;
import io.javalin.http.HandlerType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.Drainable;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.StartupGate;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.server.http.jetty.NodeHttpClient;
import sys.storage.raft.server.http.page.ClusterFeed;
import sys.storage.raft.server.http.page.MemberFeed;
import sys.storage.raft.server.http.stream.StreamRoute;
import sys.storage.raft.server.http.stream.StreamRouter;
import sys.storage.raft.server.peers.standbylink.StandbyRoutes;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.process.telemetry.NodeMetrics;
import sys.storage.raft.server.process.telemetry.RequestMetrics;
import sys.storage.raft.server.process.telemetry.StreamMetrics;
import sys.storage.raft.tls.CallerKind;
import sys.storage.raft.tls.PortTls;

/** The HTTP port for clients, with all its routes. */
public final class ApiPort implements Drainable, AutoCloseable {

  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

  /** The heap of an idle connection, without TLS and with it. */
  private static final int CONNECTION_BYTES = 4 << 10;

  private static final int TLS_CONNECTION_BYTES = 8 << 10;

  private final WatchRoute watch;
  private final WebPageRoutes page;
  private final HealthRoutes health;
  private final StreamRoute stream;
  private final HttpPort port;

  /**
   * Opens the port. The node may still be starting.
   *
   * @param member supplies the status and the latest log entries for {@code GET /status} and the
   *     web page
   * @param readReplica whether this member serves reads and never votes
   * @param connectionsPerClient the connection limit per client address; see {@link
   *     ClientQuota#divided}
   */
  public ApiPort(
      PortContext context,
      NodeHttpClient calls,
      MemberFeed member,
      ShutdownDrain drain,
      boolean readReplica,
      int connectionsPerClient,
      int portNumber) {
    NodeView node = context.cluster().store().node();
    ReadableState state = context.cluster().state();
    Store store = context.cluster().store();
    PeerAddresses addresses = context.addresses();
    NodeMetrics metrics = context.metrics();
    MemoryAccount account = context.account();
    StartupGate gate = context.gate();
    this.health =
        new HealthRoutes(
            store,
            member,
            gate,
            drain,
            readReplica ? Optional.of(new ReadReplicaSyncCheck(store)) : Optional.empty());
    var router =
        new LeaderRouter(node, state, addresses, store, new BlockingStore(store, account.limits()));
    watch = new WatchRoute(router, account);
    page =
        new WebPageRoutes(
            member, new ClusterFeed(member, node.self(), addresses, calls), context.usage());
    RequestMetrics.watches(metrics.registry(), "http", watch::open);
    var streams = new StreamMetrics(metrics.registry());

    var users = new RequestAuth(state, context.passwords(), context.tokens(), context.entrance());
    var fastPath =
        new FastPathKvHandler(
            node, state, account.pool(Share.REQUESTS), gate, drain, metrics, store, users);
    // The executor exists only once the port is open, so it is looked up for each task.
    var forwarding = new StreamRouter.Forwarding(store, task -> fastPath.answers().execute(task));
    stream =
        new StreamRoute(
            node, state, forwarding, addresses, account, users, gate, streams, context.clientLog());
    ClientQuota quota =
        ClientQuota.divided(
                Limit.HTTP_CONNECTIONS, account.limits().connectionsPerPort(), connectionsPerClient)
            .charging(account, context.tls().isPresent() ? TLS_CONNECTION_BYTES : CONNECTION_BYTES)
            .showIn(metrics.registry(), "http");
    Stream.of(quota.allowance(), watch.allowance(), page.allowance())
        .forEach(context.holdings()::add);
    port =
        HttpPort.open(
            "api",
            context.entrance(),
            portNumber,
            new HttpPort.PortMemory(
                account, Share.CONNECTIONS, Share.REQUESTS, users::holderAtOnce),
            quota,
            context.tls().map(it -> new PortTls(it, CallerKind.CLIENTS)),
            Optional.of(fastPath),
            config -> {
              config.routes.before(ctx -> {
                if (!HttpRoute.has(ctx.path(), HttpRoute.Trait.WITHOUT_USER)) {
                  gate.pass();
                }
              });
              users.addTo(config.routes);
              new KvRoutes(router).addTo(config.routes);
              new KvListAndBatchRoutes(router).addTo(config.routes);
              new RaftExampleCompatRoutes(router, addresses).addTo(config.routes);
              health.addTo(config.routes);
              new StandbyRoutes(context.cluster()).addTo(config.routes);
              watch.addTo(config.routes);
              page.addTo(config.routes);
              stream.addTo(config);
              metrics(config, metrics);
              config.jetty.modifyServer(
                  server -> server.setRequestLog(new ExpensiveRequestLogger(context.clientLog())));
            });
  }

  private static void metrics(JavalinConfig config, NodeMetrics metrics) {
    config.routes.get(
        HttpRoute.METRICS.path(), ctx -> ctx.contentType(PROMETHEUS_TEXT).result(metrics.scrape()));
    config.requestLogger.http((ctx, millis) ->
        metrics.request(nameForMetrics(ctx.method()), ctx.statusCode(), Math.round(millis * 1e6)));
  }

  /**
   * Returns the metric label for a method. Unusual methods share one label, because clients could
   * otherwise create any number of time series.
   */
  private static String nameForMetrics(HandlerType method) {
    return HandlerType.commonHttp().contains(method) ? method.name() : "other";
  }

  /** Returns why {@code /health/live} fails, or empty if the member is live. */
  public Optional<String> livenessProblem() {
    return health.problemOfLife();
  }

  /** Returns why {@code /health/ready} fails, or empty if the member is ready. */
  public Optional<String> readinessProblem() {
    return health.readinessProblem();
  }

  public int port() {
    return port.port();
  }

  public List<String> routes() {
    return port.routes();
  }

  @Override
  public void sendClientsAway() {
    port.sendClientsAway();
    stream.sendClientsAway();
    watch.close();
    page.close();
  }

  @Override
  public boolean isDrained() {
    return port.isDrained() && stream.isDrained();
  }

  /** Ends the watches, waits briefly for other responses to be sent, and closes the port. */
  @Override
  public void close() {
    watch.close();
    page.close();
    port.close();
  }
}
