package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.engine.admin.AdminPreconditions;
import sys.storage.raft.engine.admin.DeclaredUsers;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.tls.NodeTls;

/** Serves the {@link UsersApi}. */
final class UserRoutes {
  private final AdminPreconditions preconditions;
  private final ClusterCommands commands;
  private final DeclaredUsers users;
  private final Optional<NodeTls> tls;

  UserRoutes(AdminPreconditions preconditions, PortContext context) {
    this.preconditions = preconditions;
    this.commands = new ClusterCommands(context.cluster().store());
    this.users = new DeclaredUsers(context.cluster().state(), commands::execute);
    this.tls = context.tls();
  }

  void addTo(RoutesConfig routes) {
    routes.post("/admin/declare-user", this::declare);
    routes.post("/admin/remove-user", this::remove);
    routes.get("/admin/declared-users", ctx -> AdminJsonCodec.write(ctx, users.owners()));
    routes.get(
        "/admin/client-trust",
        ctx ->
            AdminJsonCodec.write(
                ctx, tls.map(NodeTls::clientTrust).orElse(UsersApi.ClientTrust.NONE)));
  }

  private void declare(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.DeclareUser.class);
    request.password().filter(it -> !it.isEmpty()).ifPresent(RootPasswordRoute::checkLength);
    requireLeader(request.clusterId(), request.operatorEpoch());
    AdminJsonCodec.write(ctx, users.declare(request));
  }

  private void remove(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.RemoveUser.class);
    requireLeader(request.clusterId(), request.operatorEpoch());
    AdminJsonCodec.write(ctx, users.remove(request));
  }

  private void requireLeader(UUID clusterId, long operatorEpoch) throws InterruptedException {
    CoreStatus core = preconditions.member(clusterId).status();
    preconditions.checkEpoch(core, operatorEpoch);
    preconditions.checkLeads(core);
    commands.requireCurrent();
  }
}
