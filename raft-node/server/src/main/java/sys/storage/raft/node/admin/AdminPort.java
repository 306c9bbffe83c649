package sys.storage.raft.node.admin;

import java.util.Optional;
import sys.storage.raft.node.http.RequestMemory;
import sys.storage.raft.node.jetty.HttpPort;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.tls.Callers;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.tls.PortTls;

/** The admin port with all its routes. */
public final class AdminPort implements AutoCloseable {

  private final HttpPort port;

  /**
   * @param gate looks at each request first, whatever its route
   * @param backups what is taken from here, and brought
   * @param log what is archived of it
   * @param faults what may be injected
   * @param tls empty: the node speaks none
   */
  public AdminPort(
      RaftNode node,
      AdminGate gate,
      Administration administration,
      BackupRoutes backups,
      LogRoutes log,
      RoleRoutes roles,
      FaultRoutes faults,
      Optional<NodeTls> tls,
      String bindAddress,
      int portNumber) {
    port =
        HttpPort.open(
            "admin",
            bindAddress,
            portNumber,
            RequestMemory.ofHeap(),
            HttpPort.INTERNAL_CONNECTIONS,
            tls.map(it -> new PortTls(it, Callers.ADMINISTRATORS)),
            config -> {
              config.routes.before(gate::check);
              new AdminRoutes(node, administration).addTo(config.routes);
              backups.addTo(config.routes);
              log.addTo(config.routes);
              roles.addTo(config.routes);
              faults.addTo(config.routes);
            });
  }

  public int port() {
    return port.port();
  }

  @Override
  public void close() {
    port.close();
  }
}
