package sys.storage.raft.tls;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.client.DuplexConnectionPool;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.util.SocketAddressResolver;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Creates the Jetty clients that connect to other nodes. */
public final class HttpClients {

  /**
   * Only a new connection resolves its host. DNS may briefly give the address that another pod has
   * taken over, and frequent calls would keep such a connection open for ever.
   */
  private static final Duration LONGEST_REUSE = Duration.ofMinutes(1);

  private HttpClients() {}

  /**
   * Creates a client, which the caller must start.
   *
   * @param tls empty if the node does not use TLS
   */
  public static HttpClient client(QueuedThreadPool threads, Optional<NodeTls> tls) {
    return client(threads, tls, new ClientConnector());
  }

  /** Creates a client that opens its connections with the given connector. */
  public static HttpClient client(
      QueuedThreadPool threads, Optional<NodeTls> tls, ClientConnector connector) {
    return client(
        threads, connector, tls.<SslContextFactory.Client>map(Tls::new).orElseGet(NoTls::new));
  }

  /** Creates a client for another cluster, which the caller must start. */
  public static HttpClient client(QueuedThreadPool threads, SSLContext context) {
    var tls = new SslContextFactory.Client();
    tls.setSslContext(context);
    return client(threads, new ClientConnector(), tls);
  }

  private static HttpClient client(
      QueuedThreadPool threads, ClientConnector connector, SslContextFactory.Client tls) {

    connector.setSelectors(1);
    connector.setExecutor(threads);
    connector.setSslContextFactory(tls);
    var http = new HttpClient(new HttpClientTransportOverHTTP(connector));
    http.setExecutor(threads);
    // Resolve the host name on the calling thread, once for every new connection. The JVM caches
    // the result for one second.
    http.setSocketAddressResolver(new SocketAddressResolver.Sync());
    limitReuse(http, pool -> pool.setMaxDuration(LONGEST_REUSE.toMillis()));
    return http;
  }

  /** Makes a client that has not started yet open a new connection for each request. */
  public static void reuseNoConnection(HttpClient http) {
    limitReuse(http, pool -> pool.setMaxUsage(1));
  }

  private static void limitReuse(HttpClient http, Consumer<DuplexConnectionPool> limit) {
    http.getHttpClientTransport()
        .setConnectionPoolFactory(destination -> {
          var pool = new DuplexConnectionPool(destination, http.getMaxConnectionsPerDestination());
          limit.accept(pool);
          return pool;
        });
  }

  /**
   * A TLS context factory that skips loading the TLS classes and certificates. They would waste
   * memory on a node that does not use TLS.
   */
  private static class NoTls extends SslContextFactory.Client {
    @Override
    protected void doStart() {}
  }

  /** Opens each connection with the node's current certificate. */
  private static final class Tls extends NoTls {

    private final NodeTls node;

    private Tls(NodeTls node) {
      this.node = node;
    }

    @Override
    public SSLEngine newSSLEngine(String host, int port) {
      return node.callTo(host, port);
    }

    @Override
    public SSLEngine newSSLEngine(InetSocketAddress address) {
      return node.callTo(address.getHostString(), address.getPort());
    }
  }
}
