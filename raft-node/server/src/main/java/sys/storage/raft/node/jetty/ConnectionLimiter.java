package sys.storage.raft.node.jetty;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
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

  /**
   * The most heap that one connection uses: its buffers, part of a response and a pending request.
   */
  private static final int HEAP_BYTES_EACH = 32 << 10;

  /**
   * The most file descriptors that one connection uses: its socket, a temporary file for the
   * request and another for the response.
   */
  private static final int FILES_EACH = 3;

  private static final int SPARE = 64;
  private static final long BEYOND_IDLE_MILLIS = 1_000;

  private final ClientQuota quota;
  private final Map<Connection, InetAddress> clients = new ConcurrentHashMap<>();
  private final Map<Connection, ClientQuota.Limit> beyond = new ConcurrentHashMap<>();

  ConnectionLimiter(ClientQuota quota) {
    this.quota = quota;
  }

  /** Returns how many connections the heap and the file descriptor limit of this process allow. */
  static int ofProcess() {
    long byHeap = Runtime.getRuntime().maxMemory() / HEAP_BYTES_EACH;
    long files =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount()
            : Integer.MAX_VALUE;
    return (int) Math.max(SPARE, Math.min(byHeap, files / FILES_EACH));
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
