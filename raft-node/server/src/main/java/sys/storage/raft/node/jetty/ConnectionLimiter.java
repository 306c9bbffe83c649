package sys.storage.raft.node.jetty;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import sys.storage.raft.node.http.ClientQuota;

/**
 * Applies a {@link ClientQuota} to the connections of a port. A few connections that exceed the
 * quota may stay open for one request, so that clients get an error message and health checks still
 * work. Any further connections are closed immediately.
 */
final class ConnectionLimiter implements Connection.Listener {

  private static final int SPARE = 64;
  private static final long BEYOND_IDLE_MILLIS = 1_000;

  private final ClientQuota quota;
  private final Map<Connection, InetAddress> clients = new ConcurrentHashMap<>();
  private final Map<Connection, ClientQuota.Limit> beyond = new ConcurrentHashMap<>();

  ConnectionLimiter(ClientQuota quota) {
    this.quota = quota;
  }

  /**
   * Returns why a connection's requests must be refused, or empty if the connection is within the
   * quota.
   */
  Optional<String> refusal(Connection connection) {
    return Optional.ofNullable(beyond.get(connection)).map(quota::text);
  }

  @Override
  public void onOpened(Connection connection) {
    EndPoint end = connection.getEndPoint();
    if (!(end.getRemoteSocketAddress() instanceof InetSocketAddress client)) {
      return; // The client has disconnected.
    }
    quota
        .take(client.getAddress())
        .ifPresentOrElse(
            reached -> {
              beyond.put(connection, reached);
              if (beyond.size() <= SPARE) {
                end.setIdleTimeout(BEYOND_IDLE_MILLIS);
              } else {
                end.close();
              }
            },
            () -> clients.put(connection, client.getAddress()));
  }

  @Override
  public void onClosed(Connection connection) {
    if (beyond.remove(connection) == null) {
      Optional.ofNullable(clients.remove(connection)).ifPresent(quota::giveBack);
    }
  }
}
