package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.admin.AdminPreconditions;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.standby.AccessVersions;
import sys.storage.raft.engine.standby.Primary;
import sys.storage.raft.engine.standby.etcd.EtcdCheck;
import sys.storage.raft.engine.standby.etcd.EtcdComparison;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcdlink.GrpcEtcdClient;
import sys.storage.raft.server.peers.standbylink.StandbyLink;

/** Serves the calls of {@link EtcdMoveApi}. */
public final class EtcdMoveRoutes implements AutoCloseable {
  private static final int MOST_COMPARISONS = 2;
  private static final Duration WAIT = Duration.ofSeconds(1);

  private final AdminPreconditions preconditions;
  private final StandbyLink link;
  private final PeerAdminClient peers;
  private final Map<UUID, BackgroundComparison> comparisons = new HashMap<>();

  public EtcdMoveRoutes(AdminOperations administration, StandbyLink link, PeerAdminClient peers) {
    this.preconditions = administration.maintenance().access();
    this.link = link;
    this.peers = peers;
  }

  void addTo(RoutesConfig routes) {
    routes.post("/admin/compare", this::compare);
    routes.post("/admin/share-primary-access", this::shareAccess);
    routes.get("/admin/etcd-alarms", this::alarms);
    routes.get("/admin/etcd-check", this::checkEtcd);
    routes.post("/admin/confirm", this::confirm);
  }

  private void compare(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.Compare.class);
    preconditions.checkLeads(check(request));
    if (!link.cluster().store().isCurrent()) {
      throw ProblemException.noLeader("no majority has confirmed the leader: repeat the call");
    }
    AdminJsonCodec.write(ctx, comparison(request).await(WAIT));
  }

  private synchronized BackgroundComparison comparison(AdminRequest.Compare request) {
    comparisons.values().removeIf(it -> it.isAbandoned() && !it.isRunning());
    BackgroundComparison known = comparisons.get(request.id());
    if (known != null) {
      return known;
    }
    if (comparisons.values().stream().filter(BackgroundComparison::isRunning).count()
        >= MOST_COMPARISONS) {
      throw notYet(
          "%d other comparisons are running, and one must end first".formatted(MOST_COMPARISONS));
    }
    ReadableState state = link.cluster().state();

    var started =
        new BackgroundComparison(
            new EtcdComparison(state, System::nanoTime, link.admission().followsEtcd()),
            request.etcd().orElseGet(this::followedEtcd),
            request.clusterId());
    started.start();
    comparisons.put(request.id(), started);
    return started;
  }

  private void alarms(Context ctx) throws InterruptedException {
    try (var etcd = new GrpcEtcdClient(followedEtcd())) {
      List<String> active =
          etcd.alarms().stream().map(it -> it.getAlarm().name()).distinct().toList();
      AdminJsonCodec.write(ctx, new EtcdMoveApi.EtcdAlarms(active));
    } catch (IOException e) {
      throw notYet(String.valueOf(e.getMessage()));
    }
  }

  private void checkEtcd(Context ctx) throws InterruptedException {
    try (var etcd = new GrpcEtcdClient(followedEtcd())) {
      if (!link.cluster().state().lineage().hasEtcdCopy()) {
        throw notYet("the cluster has no copy of etcd yet: see raft-node etcd status");
      }
      AdminJsonCodec.write(ctx, EtcdCheck.withRehearsal(link.cluster(), etcd).result());
    } catch (IOException e) {
      throw notYet(String.valueOf(e.getMessage()));
    }
  }

  private void confirm(Context ctx) {
    var request = AdminJsonCodec.read(ctx, AdminRequest.Confirm.class);
    preconditions.checkLeads(check(request));
    if (!link.confirm(request.code())) {
      throw notYet("the leader does not copy an etcd or a primary at the moment: see its status");
    }
    AdminJsonCodec.write(ctx, new AdminResult.Standby(false, link.status()));
  }

  /** The credentials go only to a member of this cluster, and never back to the caller. */
  private void shareAccess(Context ctx) throws InterruptedException {
    var request = AdminJsonCodec.read(ctx, AdminRequest.SharePrimaryAccess.class);
    MemberId receiver = AdminPreconditions.id(request.receiver());
    if (!check(request).configuration().members().contains(receiver)) {
      throw notYet("%s is not a member of this cluster: add it first".formatted(receiver));
    }
    Optional<PrimaryAccess> access =
        Optional.of(AccessVersions.withForce(followedEtcd(), request.forced()));
    try {
      AdminJsonCodec.write(
          ctx,
          receiver.equals(preconditions.node().self())
              ? new AdminResult.Standby(!link.setAccess(request.clusterId(), access), link.status())
              : peers.post(
                  receiver,
                  "/admin/primary-access",
                  new AdminRequest.SetPrimaryAccess(
                      request.clusterId(), request.operatorEpoch(), access),
                  AdminResult.Standby.class));
    } catch (IOException e) {
      throw ProblemException.outcomeUnknown(
          "%s has not confirmed the access to etcd (%s): repeat the call"
              .formatted(receiver.name(), e.getMessage()));
    }
  }

  private CoreStatus check(AdminRequest request) {
    CoreStatus core = preconditions.member(request.clusterId()).status();
    preconditions.checkEpoch(core, request.operatorEpoch());
    return core;
  }

  private PrimaryAccess followedEtcd() {
    if (link.primary() instanceof Primary.Etcd(var access) && access.isPresent()) {
      return access.get();
    }
    throw notYet(
        preconditions.node().self().name()
            + " has no access to an etcd: see raft-node etcd follow --help");
  }

  private static ProblemException notYet(String detail) {
    return ProblemException.conflict(Problem.NOT_YET, detail);
  }

  @Override
  public synchronized void close() {
    comparisons.values().forEach(BackgroundComparison::stop);
  }
}
