package sys.storage.raft.node.adminapi;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.raft.node.admin.AdminOperations;
import sys.storage.raft.node.admin.ClusterAlarms;
import sys.storage.raft.node.http.Drainable;
import sys.storage.raft.node.jetty.HttpPort;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.tls.CallerKind;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.tls.PortTls;

/** The admin port with all its routes. */
public final class AdminPort implements Drainable, AutoCloseable {

  private final HttpPort port;
  private final EtcdMoveRoutes move;

  /**
   * Opens the port.
   *
   * @param authenticator checks every request before its route runs
   * @param backups the routes that take and restore backups
   * @param log the route that serves the log to the archive
   * @param faults the routes for fault injection
   * @param reports what other members read from this one, by path
   * @param tls empty if the member does not use TLS
   */
  public AdminPort(
      RaftNode node,
      AdminAuthenticator authenticator,
      AdminOperations administration,
      ClusterAlarms alarms,
      BackupRoutes backups,
      LogRoutes log,
      ClusterRoleRoutes roles,
      EtcdMoveRoutes move,
      RootAccount root,
      FaultRoutes faults,
      Map<String, Supplier<Object>> reports,
      MemoryAccount account,
      Optional<NodeTls> tls,
      String bindAddress,
      int portNumber) {
    this.move = move;
    port =
        HttpPort.open(
            "admin",
            bindAddress,
            portNumber,
            account,
            HttpPort.INTERNAL_CONNECTIONS,
            tls.map(it -> new PortTls(it, CallerKind.ADMINISTRATORS)),
            config -> {
              config.routes.before(authenticator::check);
              new AdminRoutes(node, administration, alarms).addTo(config.routes);
              backups.addTo(config.routes);
              log.addTo(config.routes);
              roles.addTo(config.routes);
              move.addTo(config.routes);
              new RootPasswordRoute(administration.maintenance().access(), root)
                  .addTo(config.routes);
              faults.addTo(config.routes);
              reports.forEach(
                  (path, report) ->
                      config.routes.get(path, ctx -> AdminJsonCodec.write(ctx, report.get())));
            });
  }

  public int port() {
    return port.port();
  }

  @Override
  public void sendClientsAway() {
    port.sendClientsAway();
  }

  @Override
  public boolean isDrained() {
    return port.isDrained();
  }

  @Override
  public void close() {
    port.close();
    move.close();
  }
}
