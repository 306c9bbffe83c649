package sys.storage.raft.server.http.stream;

import com.google.common.net.InetAddresses;
import io.javalin.config.JavalinConfig;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.ee10.websocket.server.JettyServerUpgradeRequest;
import org.eclipse.jetty.ee10.websocket.server.JettyWebSocketServerContainer;
import org.eclipse.jetty.ee10.websocket.server.config.JettyWebSocketServletContainerInitializer;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.http.Drainable;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.RequestLogin;
import sys.storage.raft.server.http.StartupGate;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.process.telemetry.StreamMetrics;

/**
 * Serves {@code GET /stream}, a WebSocket that carries many operations in each binary frame. {@link
 * StreamCodec} defines the format. A follower replies with the leader's address, unless the client
 * has asked for {@link StreamCodec#FORWARDING}.
 */
public final class StreamRoute implements Drainable {

  private static final String PATH = HttpRoute.STREAM.path();
  private static final Duration IDLE = Duration.ofMinutes(5);

  private final NodeView node;
  private final ReadableState state;
  private final StreamRouter.Forwarding forwarding;
  private final PeerAddresses addresses;
  private final MemoryAccount memory;
  private final RequestAuth users;
  private final StreamMetrics metrics;
  private final ClientLog clientLog;
  private final StartupGate gate;
  private final Set<StreamConnection> open = ConcurrentHashMap.newKeySet();
  private volatile boolean leaving;

  public StreamRoute(
      NodeView node,
      ReadableState state,
      StreamRouter.Forwarding forwarding,
      PeerAddresses addresses,
      MemoryAccount memory,
      RequestAuth users,
      StartupGate gate,
      StreamMetrics metrics,
      ClientLog clientLog) {
    this.node = node;
    this.state = state;
    this.forwarding = forwarding;
    this.addresses = addresses;
    this.memory = memory;
    this.gate = gate;
    this.users = users;
    this.metrics = metrics;
    this.clientLog = clientLog;
  }

  public void addTo(JavalinConfig config) {
    // Use Jetty directly: Javalin would buffer whole frames in memory, however slowly they arrive.
    config.jetty.modifyServletContextHandler(context ->
        JettyWebSocketServletContainerInitializer.configure(
            context, (_, container) -> addTo(container)));
    config.routes.get(
        PATH,
        _ -> {
          throw ProblemException.badRequest(
              PATH + " is a WebSocket endpoint: send a WebSocket upgrade request");
        });
  }

  private void addTo(JettyWebSocketServerContainer container) {
    container.setIdleTimeout(IDLE);
    container.setMaxFrameSize(StreamCodec.MAX_FRAME_BYTES);
    container.addMapping(
        PATH,
        (request, response) -> {
          StreamAuthenticator user;
          try {
            gate.pass();
            users.requireOpen();
            StreamAuthenticator.Login login = login(request);
            state.rights().requireUser(login.caller());
            user = new StreamAuthenticator(state, login, addressOf(request));
          } catch (ProblemException starting) {
            response.sendError(starting.problem().status(), starting.problem().detail());
            return null;
          } catch (EtcdFailure wrong) {
            response.sendError(
                wrong.reason() == EtcdFailure.Reason.TOO_MANY_LOGINS ? 503 : 401,
                wrong.reason().text());
            return null;
          }
          boolean forwards = request.hasSubProtocol(StreamCodec.FORWARDING);
          StreamRouter router =
              forwards ? forwarding : new StreamRouter.Redirecting(forwarding.store());
          if (forwards) {
            response.setAcceptedSubProtocol(StreamCodec.FORWARDING);
          } else if (request.hasSubProtocol(StreamCodec.REDIRECTING)) {
            response.setAcceptedSubProtocol(StreamCodec.REDIRECTING);
          }
          return new StreamWebSocketListener(
              session ->
                  opened(
                      new StreamConnection(
                          node, state, router, addresses, memory, user, metrics, clientLog,
                          session)),
              open::remove,
              user.holder(),
              memory,
              metrics);
        });
  }

  private static String addressOf(JettyServerUpgradeRequest request) {
    return InetAddresses.toAddrString(
        InetAddress.ofLiteral(request.getHttpServletRequest().getRemoteAddr()));
  }

  private StreamConnection opened(StreamConnection connection) {
    open.add(connection);
    if (leaving) {
      connection.sendAway();
    }
    return connection;
  }

  @Override
  public void sendClientsAway() {
    leaving = true;
    open.forEach(StreamConnection::sendAway);
  }

  @Override
  public boolean isDrained() {
    return open.isEmpty();
  }

  /** Captures the credentials of the upgrade request, so that they can be verified again later. */
  private StreamAuthenticator.Login login(JettyServerUpgradeRequest request) {
    RequestLogin login =
        users.login(
            ServletContextRequest.getServletContextRequest(request.getHttpServletRequest()));
    return () -> login.caller(state.rights().accounts());
  }
}
