package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.engine.admin.AdminErrorMapper;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.admin.AdminResultEnvelope;
import sys.storage.raft.engine.admin.ClusterAlarms;
import sys.storage.raft.engine.admin.MaintenanceOperations;
import sys.storage.raft.engine.admin.MembershipOperations;
import sys.storage.raft.engine.admin.StateDivergenceDetector;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;

/** The routes of the admin API: they read bodies, wait for the member, and write answers. */
final class AdminRoutes {

  /** How long a call waits for its entry to be committed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The timeout for catch-up and leave-joint. It covers the longest wait that a caller may request,
   * plus the time for the call itself.
   */
  private static final Duration WAITING_TIMEOUT = Duration.ofSeconds(70);

  /** Time enough to write a large state to a slow volume. */
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(10);

  private final RaftNode node;
  private final AdminOperations administration;
  private final ClusterAlarms alarms;

  AdminRoutes(RaftNode node, AdminOperations administration, ClusterAlarms alarms) {
    this.node = node;
    this.administration = administration;
    this.alarms = alarms;
  }

  /** Starts a request, and returns a future for its result. */
  private interface Call<R extends AdminRequest, T extends AdminResult>
      extends Function<R, CompletableFuture<AdminResultEnvelope<T>>> {}

  void addTo(RoutesConfig routes) {
    MembershipOperations membership = administration.membership();
    post(routes, "bootstrap", AdminRequest.Bootstrap.class, membership::bootstrap);
    post(routes, "add-learner", AdminRequest.AddLearner.class, membership::addLearner);
    post(routes, "remove-learner", AdminRequest.RemoveLearner.class, membership::removeLearner);
    post(routes, "enter-joint", AdminRequest.EnterJoint.class, membership::enterJoint);
    post(routes, "commit-new", AdminRequest.CommitNew.class, membership::commitNew);
    unsafe(
        routes,
        "peers",
        SafetyMode.UNSAFE_EARLY_VOTE,
        AdminRequest.UnsafePeers.class,
        membership::impose);
    unsafe(
        routes,
        "configuration",
        SafetyMode.UNSAFE_NO_JOINT,
        AdminRequest.UnsafeConfiguration.class,
        membership::skipJoint);

    post(
        routes,
        "catch-up",
        AdminRequest.CatchUp.class,
        WAITING_TIMEOUT,
        administration.catchUp()::run);
    post(
        routes,
        "leave-joint",
        AdminRequest.LeaveJoint.class,
        WAITING_TIMEOUT,
        administration.leaveJoint()::run);

    MaintenanceOperations maintenance = administration.maintenance();
    post(routes, "transfer-leader", AdminRequest.TransferLeader.class, maintenance::transferLeader);
    post(routes, "snapshot", AdminRequest.Snapshot.class, SNAPSHOT_TIMEOUT, maintenance::snapshot);
    routes.post("/admin/force-new-cluster", this::forceNewCluster);
    post(
        routes,
        "fence",
        AdminRequest.Fence.class,
        request -> CompletableFuture.completedFuture(maintenance.fence(request)));
    routes.get("/admin/status", this::status);
    routes.get(
        StateDivergenceDetector.PATH,
        ctx -> AdminJsonCodec.write(ctx, StateDivergenceDetector.Hashes.of(member())));
    routes.get(ClusterAlarms.PATH, ctx -> AdminJsonCodec.write(ctx, alarms.report(member())));
  }

  private static <R extends AdminRequest, T extends AdminResult> void post(
      RoutesConfig routes, String name, Class<R> type, Call<R, T> call) {
    post(routes, name, type, TIMEOUT, call);
  }

  private static <R extends AdminRequest, T extends AdminResult> void post(
      RoutesConfig routes, String name, Class<R> type, Duration timeout, Call<R, T> call) {
    routes.post("/admin/" + name, ctx -> answer(ctx, type, timeout, call));
  }

  /**
   * Adds a route that is allowed only in the given unsafe mode. In any other mode, the member
   * refuses the request before it reads the body.
   */
  private <R extends AdminRequest, T extends AdminResult> void unsafe(
      RoutesConfig routes, String name, SafetyMode mode, Class<R> type, Call<R, T> call) {
    routes.post(
        "/admin/unsafe/" + name,
        ctx -> {
          administration.membership().requireMode(name, mode);
          answer(ctx, type, TIMEOUT, call);
        });
  }

  private static <R extends AdminRequest, T extends AdminResult> void answer(
      Context ctx, Class<R> type, Duration timeout, Call<R, T> call) {
    AdminJsonCodec.write(
        ctx, AdminErrorMapper.await(call.apply(AdminJsonCodec.read(ctx, type)), timeout));
  }

  private void forceNewCluster(Context ctx) {
    var request = AdminJsonCodec.read(ctx, AdminRequest.ForceNewCluster.class);
    var found =
        AdminErrorMapper.await(administration.maintenance().forceNewCluster(request), TIMEOUT);
    administration.maintenance().decide(request, found.result());
    AdminJsonCodec.write(ctx, found);
  }

  private void status(Context ctx) {
    for (String name : ctx.queryParamMap().keySet()) {
      if (!name.equals("linearizable")) {
        throw ProblemException.badRequest(
            "unknown parameter '%s': the only supported parameter is linearizable".formatted(name));
      }
    }
    boolean linearizable =
        switch (Optional.ofNullable(ctx.queryParam("linearizable")).orElse("false")) {
          case "true" -> true;
          case "false" -> false;
          case String other ->
              throw ProblemException.badRequest(
                  "linearizable is '%s', but must be true or false".formatted(other));
        };
    AdminJsonCodec.write(
        ctx, AdminErrorMapper.await(administration.maintenance().status(linearizable), TIMEOUT));
  }

  private RaftMember member() {
    return node.member()
        .orElseThrow(() ->
            ProblemException.conflict(
                Problem.BLANK_NODE, node.self().name() + " is blank: it has no state"));
  }
}
