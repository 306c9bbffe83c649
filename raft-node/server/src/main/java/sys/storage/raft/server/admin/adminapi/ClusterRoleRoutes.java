package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.engine.admin.AdminErrorMapper;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.admin.AdminPreconditions;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.server.peers.standbylink.StandbyLink;

/** The admin calls that make a cluster a standby or a primary. */
public final class ClusterRoleRoutes {

  private final AdminPreconditions preconditions;
  private final StandbyLink link;
  private final StandbyFiles files;

  public ClusterRoleRoutes(AdminOperations administration, StandbyLink link, StandbyFiles files) {
    this.preconditions = administration.maintenance().access();
    this.link = link;
    this.files = files;
  }

  void addTo(RoutesConfig routes) {
    routes.post("/admin/primary-access", this::setAccess);
    routes.post("/admin/follow", this::follow);
    routes.post("/admin/promote", this::promote);
    routes.get("/admin/diverged", this::diverged);
  }

  private void setAccess(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.SetPrimaryAccess.class);
    if (preconditions.node().clusterId().isPresent()) {
      preconditions.checkEpoch(
          preconditions.member(request.clusterId()).status(), request.operatorEpoch());
    }
    try {
      boolean changed = link.setAccess(request.clusterId(), request.access());
      AdminJsonCodec.write(ctx, new AdminResult.Standby(!changed, link.status()));
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the access to the primary could not be written", e);
    }
  }

  private void follow(Context ctx) throws IOException, InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.Follow.class);
    checkLeader(request);
    Optional<String> objection = link.objectionToFollowing();
    if (objection.isPresent()) {
      throw notYet(objection.get());
    }
    change(
        ctx, new StandbyCommand.Follow(request.expectedRoleVersion()), Set.of(ClusterRole.STANDBY));
  }

  private void promote(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.Promote.class);
    checkLeader(request);
    if (lineage().role() == ClusterRole.FENCED) {
      throw notYet("a standby has taken over from this cluster: call /admin/follow first");
    }
    Optional<String> objection = link.objectionToPromotion();
    if (lineage().role() == ClusterRole.STANDBY && objection.isPresent()) {
      throw notYet(objection.get());
    }
    change(
        ctx,
        new StandbyCommand.Promote(request.expectedRoleVersion()),
        Set.of(ClusterRole.PROMOTING, ClusterRole.PRIMARY));
  }

  private void checkLeader(AdminRequest request) throws InterruptedException {
    CoreStatus core = preconditions.member(request.clusterId()).status();
    preconditions.checkEpoch(core, request.operatorEpoch());
    preconditions.checkLeads(core);
    if (!link.cluster().store().isCurrent()) {
      throw ProblemException.noLeader("no majority has confirmed the leader: repeat the call");
    }
  }

  private void change(Context ctx, StandbyCommand.RoleChange change, Set<ClusterRole> wanted)
      throws InterruptedException {
    boolean alreadyDone = wanted.contains(lineage().role());
    if (!alreadyDone) {
      try {
        link.cluster().execute(change);
      } catch (IOException e) {
        throw notYet(String.valueOf(e.getMessage()));
      }
      if (!wanted.contains(lineage().role())) {
        throw notYet(
            "expectedRoleVersion is %d, but the role has version %d: check /admin/status"
                .formatted(change.roleVersion(), lineage().standing().version()));
      }
      link.reconsider();
    }
    AdminJsonCodec.write(ctx, new AdminResult.Standby(alreadyDone, link.status()));
  }

  private Lineage lineage() {
    return link.cluster().state().lineage();
  }

  private static ProblemException notYet(String detail) {
    return ProblemException.conflict(Problem.NOT_YET, detail);
  }

  private void diverged(Context ctx) throws IOException {
    StandbyStatus.Diverged range =
        lineage()
            .diverged()
            .orElseThrow(() -> ProblemException.notFound("this cluster has discarded no writes"));
    Path file = files.fileOf(range);
    if (!Files.exists(file)) {
      throw ProblemException.notFound(
          "%s does not have %s: ask a member that was running when the writes were discarded"
              .formatted(preconditions.node().self().name(), file.getFileName()));
    }
    ctx.contentType("application/jsonl").result(Files.newInputStream(file));
  }
}
