package sys.storage.raftcluster.operator.pass.act;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.AuthApi;
import sys.storage.raft.client.admin.StandbyApi;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** Carries out one action. Waits for nothing but the response to that action's call. */
public final class ActionExecutor {

  private static final int CONFLICT = 409;
  private static final int CLIENT_ERRORS = 400;
  private static final int SERVER_ERRORS = 500;

  private final KubernetesWrites kubernetes;
  private final AdminClients nodes;
  private final OperatorEpoch epoch;

  /**
   * Creates the executor.
   *
   * @param epoch the number that is sent with each admin call, so that members can refuse calls
   *     from an operator instance that has been superseded
   */
  public ActionExecutor(KubernetesWrites kubernetes, AdminClients nodes, OperatorEpoch epoch) {
    this.kubernetes = kubernetes;
    this.nodes = nodes;
    this.epoch = epoch;
  }

  /**
   * Carries out the action and returns its outcome.
   *
   * @param read the objects on which the decision was based; an object that has changed since is
   *     not written
   */
  public Outcome execute(RaftCluster cluster, ObservedWorkload read, Action action) {
    return switch (action) {
      case Action.Settled _, Action.Hold _, Action.RecordClusterId _ -> new Outcome.Pending();
      case Action.Apply(ManagedObject managedObject, int replicas, DisruptionBudget budget) ->
          apply(cluster, read, managedObject, replicas, budget);
      case Action.KeepCertificates(TlsSecret secret, TlsStage stage) ->
          write(() ->
              kubernetes.keepCertificates(
                  cluster, secret, stage, Optional.ofNullable(read.tls().versions().get(secret))));
      case Action.Scale(int _, int to) ->
          apply(cluster, read, ManagedObject.STATEFUL_SET, to, DisruptionBudget.NONE);
      case Action.LimitDisruption(DisruptionBudget budget) ->
          apply(cluster, read, ManagedObject.DISRUPTION_BUDGET, 0, budget);
      case Action.DeleteClaim(String claim, String uid, String _) ->
          write(() -> kubernetes.deleteClaim(cluster, claim, uid));
      case Action.ReleaseVolume(String claim, String uid, String volume, String _) ->
          write(() -> {
            kubernetes.retainVolume(cluster, volume);
            kubernetes.deleteClaim(cluster, claim, uid);
          });
      case Action.ProbeVolume _ -> write(() -> kubernetes.probeVolume(cluster));
      case Action.DeleteProbe(String pod, String uid) ->
          write(() -> kubernetes.deletePod(cluster, pod, uid, Optional.empty()));
      case Action.ForceDeletePod(String pod, String uid, String _) ->
          write(() -> kubernetes.forceDeletePod(cluster, pod, uid));
      case Action.DeletePod(String pod, String uid, var keptClaim, String _) ->
          write(() -> kubernetes.deletePod(cluster, pod, uid, keptClaim));
      case Action.Annotate it -> write(() -> kubernetes.annotate(cluster, it.changes()));
      case Action.GrowClaim(String claim, String version, long bytes) ->
          write(
              () -> kubernetes.growClaim(cluster, claim, version, bytes),
              HealthReason.STORAGE_GROWTH_REFUSED);
      case Action.OwnClaim(String claim, String version) ->
          write(() -> kubernetes.ownClaim(cluster, claim, version));
      case Action.LabelPod(String pod, String version) ->
          write(() -> kubernetes.labelPod(cluster, pod, version));
      case Action.Bootstrap(Action.Addressee node, MemberId member) ->
          outcome(
              api(read, node)
                  .bootstrap(
                      new AdminRequest.Bootstrap(
                          node.clusterId(), epoch.getAsLong(), Member.of(member))));
      case Action.Restore(Action.Addressee node, MemberId member) -> restore(cluster, node, member);
      case Action.ForceNewCluster(Action.Addressee node, var newClusterId, String _) ->
          outcome(
              api(read, node)
                  .forceNewCluster(
                      new AdminRequest.ForceNewCluster(
                          node.clusterId(), epoch.getAsLong(), newClusterId)));
      case Action.Fence(Action.Addressee node, MemberId member, var successor) ->
          outcome(
              api(read, node)
                  .fence(
                      new AdminRequest.Fence(
                          node.clusterId(), epoch.getAsLong(), Member.of(member), successor)));
      case Action.AddLearner(Action.Addressee leader, MemberId member, boolean _) ->
          addLearner(read, leader, member);
      case Action.AddReadReplica(Action.Addressee leader, MemberId member) ->
          addLearner(read, leader, member);
      case Action.RemoveLearner(Action.Addressee leader, MemberId member) ->
          outcome(
              api(read, leader)
                  .removeLearner(
                      new AdminRequest.RemoveLearner(
                          leader.clusterId(),
                          epoch.getAsLong(),
                          leader.configurationIndex(),
                          Member.of(member))));
      case Action.CatchUp(Action.Addressee leader, var _) ->
          catchUp(
              api(read, leader)
                  .catchUp(new AdminRequest.CatchUp(leader.clusterId(), epoch.getAsLong(), 0)));
      case Action.TransferLeader(Action.Addressee leader, MemberId target, boolean _, boolean _) ->
          outcome(
              api(read, leader)
                  .transferLeader(
                      new AdminRequest.TransferLeader(
                          leader.clusterId(), epoch.getAsLong(), Optional.of(Member.of(target)))));
      case Action.EnterJoint(Action.Addressee leader, var voters, boolean _) ->
          outcome(
              api(read, leader)
                  .enterJoint(
                      new AdminRequest.EnterJoint(
                          leader.clusterId(),
                          epoch.getAsLong(),
                          leader.configurationIndex(),
                          members(voters))));
      case Action.CommitNew(Action.Addressee leader) ->
          outcome(
              api(read, leader)
                  .commitNew(
                      new AdminRequest.CommitNew(
                          leader.clusterId(), epoch.getAsLong(), leader.configurationIndex())));
      case Action.SetRootPassword call -> setRootPassword(read, call);
      case Action.StandbyCall call -> standby(read, call);
      case Action.UnsafePeers(Action.Addressee node, var voters, boolean _) ->
          outcome(
              api(read, node)
                  .unsafePeers(
                      new AdminRequest.UnsafePeers(
                          node.clusterId(), epoch.getAsLong(), members(voters))));
      case Action.UnsafeConfiguration(Action.Addressee leader, var voters, boolean _) ->
          outcome(
              api(read, leader)
                  .unsafeConfiguration(
                      new AdminRequest.UnsafeConfiguration(
                          leader.clusterId(),
                          epoch.getAsLong(),
                          leader.configurationIndex(),
                          members(voters))));
      case Action.LeaveJoint(Action.Addressee leader, var removed, var waitingFor) ->
          leave(
              waitingFor.isEmpty(),
              api(read, leader)
                  .leaveJoint(
                      new AdminRequest.LeaveJoint(
                          leader.clusterId(),
                          epoch.getAsLong(),
                          leader.configurationIndex(),
                          members(removed),
                          0)));
    };
  }

  private Outcome setRootPassword(ObservedWorkload read, Action.SetRootPassword call) {
    if (!(api(read, call.leader()) instanceof AuthApi leader)) {
      throw new IllegalStateException("the admin client does not implement AuthApi");
    }
    return outcome(
        leader.setRootPassword(
            new AdminRequest.SetRootPassword(
                call.leader().clusterId(),
                epoch.getAsLong(),
                call.password().text(),
                call.password().version())));
  }

  private Outcome standby(ObservedWorkload read, Action.StandbyCall call) {
    if (!(api(read, call.node()) instanceof StandbyApi member)) {
      throw new IllegalStateException("the admin client does not implement StandbyApi");
    }
    return outcome(
        switch (call) {
          case Action.SetPrimaryAccess(var node, var access) ->
              member.setPrimaryAccess(
                  new AdminRequest.SetPrimaryAccess(node.clusterId(), epoch.getAsLong(), access));
          case Action.Follow(var leader, long version) ->
              member.follow(
                  new AdminRequest.Follow(leader.clusterId(), epoch.getAsLong(), version));
          case Action.Confirm(var leader, String code) ->
              member.confirm(new AdminRequest.Confirm(leader.clusterId(), epoch.getAsLong(), code));
          case Action.Promote(var leader, long version) ->
              member.promote(
                  new AdminRequest.Promote(leader.clusterId(), epoch.getAsLong(), version));
        });
  }

  private Outcome addLearner(ObservedWorkload read, Action.Addressee leader, MemberId member) {
    return outcome(
        api(read, leader)
            .addLearner(
                new AdminRequest.AddLearner(
                    leader.clusterId(),
                    epoch.getAsLong(),
                    leader.configurationIndex(),
                    Member.of(member))));
  }

  private Outcome apply(
      RaftCluster cluster,
      ObservedWorkload read,
      ManagedObject managedObject,
      int replicas,
      DisruptionBudget budget) {
    return write(() ->
        kubernetes.apply(cluster, managedObject, replicas, budget, read.version(managedObject)));
  }

  /**
   * Runs the restore pod and checks it for problems. Never returns Done, because the restore is
   * finished only when a later observation shows that the member has data.
   */
  private Outcome restore(RaftCluster cluster, Action.Addressee node, MemberId member) {
    var troubles = new ArrayList<String>();
    Outcome written =
        write(() ->
            kubernetes
                .restore(cluster, member, node.clusterId(), epoch.getAsLong())
                .ifPresent(troubles::add));
    if (!(written instanceof Outcome.Done)) {
      return written;
    }
    return troubles.isEmpty()
        ? new Outcome.TryAgain("the restore pod is still running")
        : new Outcome.Failed(HealthReason.RESTORATION_FAILS, troubles.getFirst());
  }

  private AdminApi api(ObservedWorkload read, Action.Addressee node) {
    return read.reach(nodes).at(node.address());
  }

  private static List<Member> members(Collection<MemberId> ids) {
    return ids.stream().map(Member::of).toList();
  }

  private Outcome catchUp(Answer<AdminResult.CatchUpProgress> answer) {
    return answer instanceof Answer.Ok<AdminResult.CatchUpProgress>(var progress)
        ? new Outcome.Done(progress.caughtUp())
        : outcome(answer);
  }

  /**
   * Returns the outcome of LeaveJoint. The step is complete once every reachable member knows the
   * new configuration, according to either the leader's answer or the operator's own observation
   * ({@code allKnow}).
   */
  private Outcome leave(boolean allKnow, Answer<AdminResult.LeaveProgress> answer) {
    return answer instanceof Answer.Ok<AdminResult.LeaveProgress>(var progress)
        ? new Outcome.Done(progress.finished() || allKnow)
        : outcome(answer);
  }

  private Outcome outcome(Answer<?> answer) {
    return switch (answer) {
      case Answer.Ok<?> _ -> new Outcome.Done(true);
      case Answer.Refused<?>(Problem problem) -> refused(problem);
      case Answer.Unreachable<?>(String reason) -> new Outcome.TryAgain("no answer: " + reason);
    };
  }

  private Outcome refused(Problem problem) {
    return switch (problem.type()) {
      case Problem.STALE_OPERATOR ->
          outbids(problem)
              ? new Outcome.TryAgain(
                  "the members have seen a higher operator epoch: this operator is raising its"
                      + " own epoch above it")
              : new Outcome.Failed(
                  HealthReason.STALE_OPERATOR,
                  "another operator with a higher epoch is managing this cluster: stop one of the"
                      + " two. "
                      + problem.detail());
      case Problem.BAD_REQUEST,
          Problem.FORBIDDEN,
          Problem.NOT_FOUND,
          Problem.METHOD_NOT_ALLOWED,
          Problem.UNSUPPORTED_MEDIA_TYPE,
          Problem.WRONG_CLUSTER,
          Problem.INTERNAL,
          Problem.DISK_FULL ->
          new Outcome.Failed(HealthReason.NODE_REFUSES, problem.detail());
      default -> new Outcome.TryAgain(problem.detail());
    };
  }

  private boolean outbids(Problem problem) {
    return problem.operatorEpoch().filter(epoch::raiseAbove).isPresent();
  }

  private static Outcome write(Runnable write) {
    return write(write, HealthReason.KUBERNETES_REFUSES);
  }

  /**
   * Runs a write to Kubernetes and converts its result into an outcome.
   *
   * @param refusal the reason to report when the API server refuses the write
   */
  private static Outcome write(Runnable write, Reason refusal) {
    try {
      write.run();
      return new Outcome.Done(true);
    } catch (KubernetesClientException e) {
      if (e.getCode() == CONFLICT) {
        return new Outcome.TryAgain("another writer changed the object concurrently");
      }
      if (e.getCode() >= CLIENT_ERRORS && e.getCode() < SERVER_ERRORS) {
        return isOfDyingNamespace(e)
            ? new Outcome.TryAgain("the namespace is being deleted")
            : new Outcome.Failed(refusal, text(e));
      }
      throw e; // The status cannot be written either. The framework retries later.
    }
  }

  /**
   * Whether the write was refused because the namespace is being deleted. This is not reported as a
   * failure, because the RaftCluster is about to be deleted too.
   */
  private static boolean isOfDyingNamespace(KubernetesClientException e) {
    return e.getStatus() != null
        && e.getStatus().getDetails() != null
        && e.getStatus().getDetails().getCauses().stream()
            .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
  }

  private static String text(KubernetesClientException e) {
    return e.getStatus() == null || e.getStatus().getMessage() == null
        ? String.valueOf(e.getMessage())
        : e.getStatus().getMessage().lines().collect(joining(" "));
  }
}
