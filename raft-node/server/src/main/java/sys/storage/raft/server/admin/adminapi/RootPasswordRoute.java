package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.engine.admin.AdminPreconditions;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.command.EtcdFailure;

/** The admin call that sets root's password and enables authentication. */
record RootPasswordRoute(AdminPreconditions preconditions, RootAccount root) {

  void addTo(RoutesConfig routes) {
    routes.post("/admin/root-password", this::set);
  }

  private void set(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.SetRootPassword.class);
    checkLength(request.password());
    CoreStatus core = preconditions.member(request.clusterId()).status();
    preconditions.checkEpoch(core, request.operatorEpoch());
    preconditions.checkLeads(core);
    boolean changed = root.set(request.password(), request.version());
    AdminJsonCodec.write(ctx, new AdminResult.RootPasswordSet(!changed));
  }

  static void checkLength(String password) {
    if (password.isEmpty()) {
      throw ProblemException.badRequest("password is empty: use 1 to 72 bytes");
    }
    try {
      PasswordHashes.checkLength(password);
    } catch (EtcdFailure _) {
      throw ProblemException.badRequest("password is too long: use 1 to 72 bytes");
    }
  }
}
