package sys.storage.raft.server.http.jetty;

import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.router.InternalRouter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.Drainable;
import sys.storage.raft.server.http.ProblemRenderer;
import sys.storage.raft.server.http.RequestHolders;
import sys.storage.raft.server.http.RequestLog;
import sys.storage.raft.tls.PortTls;

/**
 * A listening HTTP port. Each port has its own threads and connection quota, so that the clients of
 * one port cannot starve another port.
 *
 * <p>On its way to a route, a request passes {@link RequestIntakeHandler}, {@link EntranceHandler},
 * {@link FastPathHandler} and {@link RegularPathHandler}, in this order. The third is optional.
 */
public final class HttpPort implements Drainable, AutoCloseable {

  /** The accept queue is long because many clients reconnect at once when a node restarts. */
  private static final int ACCEPT_QUEUE = 1_024;

  /**
   * The pool is larger than the number of requests that may block its threads, so that some threads
   * are always free to read, write and accept connections.
   */
  private static final int MAX_THREADS = RegularPathHandler.PLATFORM_SLOTS + 64;

  /**
   * The connection limit of an internal port. It is low because the only clients are a few members,
   * the operator and administrators.
   */
  public static final int INTERNAL_CONNECTIONS = 256;

  private static final int MIN_THREADS = 4;

  /**
   * The size limit for the request line and headers. It must fit a range request, which names two
   * keys of up to 4 KiB each: the prefix and the start key. Percent-encoded, the two can take 24
   * KiB.
   */
  static final int MAX_REQUEST_HEAD_BYTES = 28 << 10;

  private static final Duration ANSWER_TIME = Duration.ofMillis(300);
  private static final long LOOK_AGAIN_MILLIS = 5;

  private final int port;
  private final Javalin javalin;
  private final RequestIntakeHandler gate;

  /**
   * Where the requests of a port take their memory.
   *
   * @param exchanges the share for the threads and buffers of requests in progress
   * @param bodies the share for request bodies and for the values in responses
   * @param holders tells for whom a request and its connection count
   */
  public record PortMemory(
      MemoryAccount account, Share exchanges, Share bodies, RequestHolders holders) {}

  private HttpPort(Javalin javalin, RequestIntakeHandler gate) {
    this.javalin = javalin;
    this.gate = gate;
    this.port = javalin.port();
  }

  /**
   * Opens an internal port, whose requests use memory that clients cannot take.
   *
   * @param connections how many connections may be open at once
   * @see #open(String, Entrance, int, PortMemory, ClientQuota, Optional, Optional, Consumer)
   */
  public static HttpPort open(
      String name,
      Entrance entrance,
      int port,
      MemoryAccount account,
      int connections,
      Optional<PortTls> tls,
      Consumer<JavalinConfig> routes) {
    return open(
        name,
        entrance,
        port,
        new PortMemory(account, Share.ADMIN, Share.ADMIN, RequestHolders.NONE),
        ClientQuota.shared(connections),
        tls,
        Optional.empty(),
        routes);
  }

  /**
   * @param port 0 chooses a free port
   * @param quota limits the connections
   * @param tls empty if the port accepts only plain text
   * @param quick sees each request before the routes do
   * @param routes adds the routes and any further settings
   * @throws io.javalin.util.JavalinBindException if the port is in use
   */
  public static HttpPort open(
      String name,
      Entrance entrance,
      int port,
      PortMemory memory,
      ClientQuota quota,
      Optional<PortTls> tls,
      Optional<FastPathHandler> quick,
      Consumer<JavalinConfig> routes) {
    var limit = new ConnectionLimiter(quota);
    var rate = new MinimumDataRateEnforcer(memory.account());
    var gate = new RequestIntakeHandler(memory, limit, rate);
    QueuedThreadPool pool = BudgetedThreadPool.ofPort(name, MIN_THREADS, MAX_THREADS);
    // Without a fast path, Jetty already calls the handlers on a thread of the pool.
    var regular = new RegularPathHandler(memory, rate, quick.isPresent() ? pool : Runnable::run);
    Javalin javalin =
        Javalin.create(config -> {
          config.startup.showJavalinBanner = false;
          config.startup.showOldJavalinVersionWarning = false;
          config.startup.startupWatcherEnabled = false;
          config.router.javaLangErrorHandler((_, error) -> UncaughtErrors.report(error));
          config.http.prefer405over404 = true;
          config.router.ignoreTrailingSlashes = false;
          config.http.compressionStrategy = CompressionStrategy.NONE;
          config.jetty.addConnector((server, http) -> {
            var threads = new SelectorExecutor.Threads(pool);
            var connector =
                new InlineWebSocketConnector(
                    server,
                    quick.isPresent() ? threads : null,
                    PortBuffers.pool(memory.account().limits()),
                    protocols(new HttpConnectionFactory(http), tls));
            var reading = new SelectorExecutor(connector);
            threads.readWith(reading);
            quick.ifPresent(route -> route.answerOn(reading));
            connector.addBean(
                tls.<Connection.Listener>map(_ -> new TlsConnectionFactory.ConnectionCounter(limit))
                    .orElse(limit));
            connector.addBean(rate);
            server.insertHandler(gate);
            connector.setHost(entrance.bindAddress());
            connector.setPort(port);
            connector.setAcceptQueueSize(ACCEPT_QUEUE);
            return connector;
          });
          config.jetty.threadPool = pool;
          // No stop timeout is needed: the node answers accepted requests before it closes its
          // ports.
          config.jetty.modifyServer(server -> server.setStopTimeout(0));
          config.jetty.modifyHttpConfiguration(http -> {
            http.setSendServerVersion(false);
            // Disable the header cache. It would use 100 KB for each connection that sends
            // a second request.
            http.setHeaderCacheSize(0);
            http.setRequestHeaderSize(MAX_REQUEST_HEAD_BYTES);
            http.setResponseHeaderSize(PortBuffers.RESPONSE_HEAD_BYTES);
            // Accept paths that Jetty considers ambiguous, because a key may contain
            // slashes, dots and anything else. The routes decode the raw path themselves.
            http.setUriCompliance(
                new UriCompliance("keys", EnumSet.copyOf(UriCompliance.AMBIGUOUS_VIOLATIONS))
                    .with("keys", UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
          });
          config.jetty.modifyServletContextHandler(
              context -> context.getServletHandler().setDecodeAmbiguousURIs(true));
          ProblemRenderer.install(config, MAX_REQUEST_HEAD_BYTES);
          config.routes.before(RequestLog::begun);
          config.requestLogger.http(RequestLog::answered);
          routes.accept(config);
          config.jetty.modifyServer(server -> server.insertHandler(regular));
          quick.ifPresent(route -> config.jetty.modifyServer(server -> insert(route, server)));
          config.jetty.modifyServer(
              server -> server.insertHandler(new EntranceHandler(entrance, tls)));
        });
    javalin.start();
    return new HttpPort(javalin, gate);
  }

  private static ConnectionFactory[] protocols(HttpConnectionFactory http, Optional<PortTls> tls) {
    return tls.map(it -> new ConnectionFactory[] {new TlsConnectionFactory(it), http})
        .orElseGet(() -> new ConnectionFactory[] {http});
  }

  /**
   * Inserts the fast path in front of the other handlers, and declares that the handler chain will
   * not change. Jetty can then determine once whether the chain blocks.
   */
  private static void insert(FastPathHandler route, Server server) {
    server.insertHandler(route);
    server.setDynamic(false);
  }

  /** Returns the port that is actually bound. */
  public int port() {
    return port;
  }

  /** Returns the method and the path of each route. */
  public List<String> routes() {
    InternalRouter router = javalin.unsafe.internalRouter;
    return Stream.concat(
            router.allHttpHandlers().stream()
                .map(route -> route.endpoint)
                .filter(route -> route.method.isHttpMethod())
                .map(route -> route.method.name() + " " + route.path),
            router.allWsHandlers().stream().map(route -> "GET " + route.getPath()))
        .distinct()
        .toList();
  }

  @Override
  public void sendClientsAway() {
    ((InlineWebSocketConnector) javalin.jettyServer().server().getConnectors()[0]).stopListening();
    gate.closeConnections();
  }

  @Override
  public boolean isDrained() {
    return gate.inHand() == 0;
  }

  /** Waits briefly for pending responses to be sent, then closes the port. */
  @Override
  public synchronized void close() {
    awaitIdle();
    javalin.stop();
  }

  private void awaitIdle() {
    long deadline = System.nanoTime() + ANSWER_TIME.toNanos();
    try {
      while (gate.inHand() > 0 && System.nanoTime() < deadline) {
        Thread.sleep(LOOK_AGAIN_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
