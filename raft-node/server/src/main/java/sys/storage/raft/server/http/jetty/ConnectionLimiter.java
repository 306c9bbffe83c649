package sys.storage.raft.server.http.jetty;

import com.google.common.collect.MapMaker;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.server.http.ClientQuota;

/** Gives each connection of a port its slot in a {@link ClientQuota}. */
final class ConnectionLimiter implements Connection.Listener {

  private static final long REFUSED_IDLE_MILLIS = 1_000;

  private final ClientQuota quota;
  private final Map<Connection, ClientQuota.Slot> slots = new ConcurrentHashMap<>();

  /** Jetty reports an upgrade to a WebSocket as a new connection, which must keep its user. */
  private final Map<EndPoint, Holder> upgrading = new MapMaker().weakKeys().makeMap();

  ConnectionLimiter(ClientQuota quota) {
    this.quota = quota;
  }

  /** Returns empty if the connection has been closed. */
  Optional<ClientQuota.Slot> slotOf(Connection connection) {
    return Optional.ofNullable(slots.get(connection));
  }

  void expectUpgrade(Connection connection, Holder holder) {
    upgrading.put(connection.getEndPoint(), holder);
  }

  @Override
  public void onOpened(Connection connection) {
    EndPoint end = connection.getEndPoint();
    if (!(end.getRemoteSocketAddress() instanceof InetSocketAddress client)) {
      return; // The client has disconnected.
    }
    Optional<Holder> upgraded = Optional.ofNullable(upgrading.remove(end));
    Optional<ClientQuota.Slot> slot = quota.accept(client.getAddress());
    slot.ifPresent(it -> slots.put(connection, it));
    if (slot.isEmpty() || upgraded.flatMap(slot.get()::claim).isPresent()) {
      end.close();
    } else if (slot.get().isRefused()) {
      end.setIdleTimeout(REFUSED_IDLE_MILLIS);
    }
  }

  @Override
  public void onClosed(Connection connection) {
    Optional.ofNullable(slots.remove(connection)).ifPresent(ClientQuota.Slot::close);
  }
}
