package sys.storage.raft.server.admin.adminapi;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.http.Drainable;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.tls.CallerKind;
import sys.storage.raft.tls.PortTls;

/** The admin port with all its routes. */
public final class AdminPort implements Drainable, AutoCloseable {

  private final HttpPort port;
  private final EtcdMoveRoutes move;

  /**
   * Opens the port.
   *
   * @param authenticator checks every request before its route runs
   * @param log the route that serves the log to the archive
   * @param faults the routes for fault injection
   * @param reports what other members read from this one, by path
   */
  public AdminPort(
      PortContext context,
      AdminAuthenticator authenticator,
      AdminOperations administration,
      LogRoutes log,
      ClusterRoleRoutes roles,
      EtcdMoveRoutes move,
      RootAccount root,
      FaultRoutes faults,
      Map<String, Supplier<Object>> reports,
      int portNumber) {
    this.move = move;
    RaftNode node = context.cluster().node();
    port =
        HttpPort.open(
            "admin",
            context.entrance(),
            portNumber,
            context.account(),
            HttpPort.INTERNAL_CONNECTIONS,
            context.tls().map(it -> new PortTls(it, CallerKind.ADMINISTRATORS)),
            config -> {
              config.routes.before(new AdminGuard(authenticator, context)::check);
              new AdminRoutes(node, administration, context.alarms()).addTo(config.routes);
              new BackupRoutes(node, context.cluster().store()).addTo(config.routes);
              log.addTo(config.routes);
              roles.addTo(config.routes);
              move.addTo(config.routes);
              new RootPasswordRoute(administration.maintenance().access(), root)
                  .addTo(config.routes);
              new UserRoutes(administration.maintenance().access(), context).addTo(config.routes);
              faults.addTo(config.routes);
              reports.forEach((path, report) ->
                  config.routes.get(path, ctx -> AdminJsonCodec.write(ctx, report.get())));
            });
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
