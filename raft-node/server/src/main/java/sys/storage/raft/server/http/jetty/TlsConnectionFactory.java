package sys.storage.raft.server.http.jetty;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;
import sys.storage.raft.tls.PortTls;
import sys.storage.raft.tls.VerifyingEngine;

/**
 * Accepts TLS connections, and detects plain-text connections on the same port. A plain-text
 * connection is closed if the node currently requires TLS. The exception is a port that kubelets
 * probe, because their health checks use plain text. On such a port the connection is accepted, and
 * {@link EntranceHandler} checks each request instead.
 */
final class TlsConnectionFactory extends DetectorConnectionFactory {

  static final Duration HANDSHAKE_TIME = Duration.ofSeconds(10);
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

  private final PortTls tls;
  private final Handshakes handshakes;
  private final Set<EndPoint> plain = ConcurrentHashMap.newKeySet();
  private volatile Optional<PeriodicCheck> check = Optional.empty();

  TlsConnectionFactory(PortTls tls) {
    this(tls, new Handshakes(tls));
  }

  private TlsConnectionFactory(PortTls tls, Handshakes handshakes) {
    super(handshakes);
    this.tls = tls;
    this.handshakes = handshakes;
  }

  @Override
  protected void nextProtocol(Connector connector, EndPoint connection, ByteBuffer first) {
    if (!tls.refusesPlainText()) {
      plain.add(connection);
    } else if (!tls.answersKubelets()) {
      connection.close();
      return;
    }
    super.nextProtocol(connector, connection, first);
  }

  @Override
  protected void doStart() throws Exception {
    super.doStart();
    check = Optional.of(PeriodicCheck.every(LOOK_INTERVAL, this::look));
  }

  @Override
  protected void doStop() throws Exception {
    check.ifPresent(PeriodicCheck::close);
    super.doStop();
  }

  private void look() {
    endForbidden(plain, tls.refusesPlainText());
    endForbidden(handshakes.unasked, tls.asksClients());
    handshakes.endSlowOnes();
    handshakes.endLapsedOnes();
  }

  private static void endForbidden(Set<EndPoint> connections, boolean forbidden) {
    if (forbidden) {
      connections.forEach(EndPoint::close);
    }
    connections.removeIf(connection -> !connection.isOpen());
  }

  /**
   * Enforces a deadline for TLS handshakes. An idle timeout is not enough, because an occasional
   * byte resets it.
   */
  private static final class Handshakes extends SslConnectionFactory
      implements SslHandshakeListener {

    private final PortTls tls;
    private final Map<SSLEngine, PendingHandshake> begun = new ConcurrentHashMap<>();
    private final Map<EndPoint, VerifyingEngine> engines = new ConcurrentHashMap<>();

    /**
     * Connections whose handshake did not ask for a client certificate. Their clients cannot
     * present one later, so these connections are closed once the node requires certificates.
     */
    private final Set<EndPoint> unasked = ConcurrentHashMap.newKeySet();

    private record PendingHandshake(EndPoint connection, long nanos) {}

    private Handshakes(PortTls tls) {
      super(new EngineFactory(tls), HttpVersion.HTTP_1_1.asString());
      this.tls = tls;
      setEnsureSecureRequestCustomizer(false);
    }

    @Override
    protected SslConnection newSslConnection(
        Connector connector, EndPoint connection, SSLEngine engine) {
      if (!tls.asksClients()) {
        unasked.add(connection);
      }
      engines.put(connection, (VerifyingEngine) engine);
      begun.put(engine, new PendingHandshake(connection, System.nanoTime()));
      SslConnection made = super.newSslConnection(connector, connection, engine);
      made.addHandshakeListener(this);
      return made;
    }

    @Override
    public void handshakeSucceeded(Event event) {
      begun.remove(event.getSSLEngine());
    }

    @Override
    public void handshakeFailed(Event event, Throwable failure) {
      begun.remove(event.getSSLEngine());
    }

    private void endLapsedOnes() {
      engines.keySet().removeIf(connection -> !connection.isOpen());
      engines.forEach((connection, engine) -> {
        if (engine.hasLapsed()) {
          connection.close();
        }
      });
    }

    private void endSlowOnes() {
      long now = System.nanoTime();
      begun
          .values()
          .removeIf(handshake -> {
            if (now - handshake.nanos() > HANDSHAKE_TIME.toNanos()) {
              handshake.connection().close();
            }
            return !handshake.connection().isOpen();
          });
    }
  }

  /** Accepts each connection with the node's current certificate. */
  private static final class EngineFactory extends SslContextFactory.Server {

    private final PortTls tls;

    private EngineFactory(PortTls tls) {
      this.tls = tls;
    }

    @Override
    protected void doStart() {}

    @Override
    public SSLEngine newSSLEngine() {
      return tls.engine();
    }

    @Override
    public SSLEngine newSSLEngine(InetSocketAddress client) {
      return tls.engine();
    }
  }

  /**
   * Counts each TLS connection only once against the limit. Jetty reports two connections for one
   * TLS socket: the TLS layer and the protocol inside it. This listener ignores the TLS layer.
   * Counting the inner protocol is enough, because both have the same lifetime.
   */
  record ConnectionCounter(ConnectionLimiter limit) implements Connection.Listener {

    @Override
    public void onOpened(Connection connection) {
      if (!(connection instanceof SslConnection)) {
        limit.onOpened(connection);
      }
    }

    @Override
    public void onClosed(Connection connection) {
      if (!(connection instanceof SslConnection)) {
        limit.onClosed(connection);
      }
    }
  }
}
