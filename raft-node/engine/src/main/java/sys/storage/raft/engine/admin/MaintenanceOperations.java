package sys.storage.raft.engine.admin;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.InactiveData;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.storage.directory.NewClusterDecision;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * The admin calls for status, snapshots, leadership transfer and recovery from the permanent loss
 * of a majority.
 */
public final class MaintenanceOperations {

  private final AdminPreconditions preconditions;
  private final SafetyMode mode;
  private final MemberStatusBuilder statusBuilder;

  MaintenanceOperations(
      AdminPreconditions preconditions, SafetyMode mode, MemberStatusBuilder statusBuilder) {
    this.preconditions = preconditions;
    this.mode = mode;
    this.statusBuilder = statusBuilder;
  }

  public AdminPreconditions access() {
    return preconditions;
  }

  /**
   * Returns the member's status.
   *
   * @param linearizable if true, the member answers only if a majority confirms it as the leader
   */
  public CompletableFuture<NodeStatus> status(boolean linearizable) {
    RaftNode node = preconditions.node();
    if (node.member().isEmpty()) {
      if (linearizable) {
        throw ProblemException.conflict(
            Problem.BLANK_NODE,
            preconditions.whyNoMember(
                node.self().name() + " is blank: it is not the leader of any cluster"));
      }
      return CompletableFuture.completedFuture(statusBuilder.status());
    }
    RaftMember member = node.member().get();
    CompletableFuture<CoreStatus> status =
        linearizable
            ? member
                .read(false)
                .thenCompose(reply -> {
                  if (reply instanceof Reply.Refused refused) {
                    throw preconditions.refused(refused.refusal());
                  }
                  return member.freshStatus();
                })
            : member.freshStatus();
    return status.thenApply(core -> statusBuilder.of(member, core));
  }

  public CompletableFuture<AdminResultEnvelope<AdminResult.Transferred>> transferLeader(
      AdminRequest.TransferLeader request) {
    RaftMember member = preconditions.member(request.clusterId());
    Optional<MemberId> target = request.target().map(AdminPreconditions::id);
    return member
        .freshStatus()
        .thenCompose(core -> {
          preconditions.checkEpoch(core, request.operatorEpoch());
          if (target.isPresent() && core.leader().equals(target)) {
            return CompletableFuture.completedFuture(
                new AdminResultEnvelope<>(
                    new AdminResult.Transferred(true, Member.of(target.get())),
                    request.clusterId(),
                    core));
          }
          return member
              .request(id -> new Event.TransferLeadership(id, target, request.operatorEpoch()))
              .thenCompose(reply -> transferred(member, reply));
        });
  }

  private CompletableFuture<AdminResultEnvelope<AdminResult.Transferred>> transferred(
      RaftMember member, Reply reply) {
    return switch (reply) {
      case Reply.TransferDone(long _, MemberId leader) ->
          AdminPreconditions.report(
              member, _ -> new AdminResult.Transferred(false, Member.of(leader)));
      case Reply.Refused refused -> throw preconditions.refused(refused.refusal());
      case Reply.Proposed _, Reply.ReadReady _, Reply.MembershipDone _ ->
          throw new IllegalStateException("unexpected result of a leadership transfer: " + reply);
    };
  }

  public CompletableFuture<AdminResultEnvelope<AdminResult.SnapshotTaken>> snapshot(
      AdminRequest.Snapshot request) {
    RaftMember member = preconditions.member(request.clusterId());
    return member
        .freshStatus()
        .thenCompose(core -> {
          preconditions.checkEpoch(core, request.operatorEpoch());
          return member.takeSnapshot(TransferThrottle.UNLIMITED);
        })
        .thenCompose(taken ->
            AdminPreconditions.report(
                member, _ -> new AdminResult.SnapshotTaken(taken.index(), taken.sizeBytes())));
  }

  /**
   * Lets this member continue alone in a new cluster. The caller must have made sure that the other
   * members are gone. The member refuses as long as it hears from a leader. This method only
   * validates the request. {@link #decide} then makes the decision durable, after which the
   * response is sent and the process exits.
   */
  public CompletableFuture<AdminResultEnvelope<AdminResult.NewCluster>> forceNewCluster(
      AdminRequest.ForceNewCluster request) {
    if (mode != SafetyMode.SAFE) {
      throw ProblemException.forbidden(
          Problem.FORBIDDEN,
          ("/admin/force-new-cluster requires safetyMode safe, but this member was started with"
                  + " %s")
              .formatted(mode.text()));
    }
    if (request.newClusterId().equals(request.clusterId())) {
      throw ProblemException.badRequest(
          "newClusterId equals clusterId %s: generate a different ID"
              .formatted(request.clusterId()));
    }
    if (preconditions.node().inactive().isPresent()) {
      return CompletableFuture.completedFuture(
          foundFromInactive(preconditions.node().inactive().get(), request));
    }
    boolean done = preconditions.node().clusterId().equals(Optional.of(request.newClusterId()));
    RaftMember member = preconditions.member(done ? request.newClusterId() : request.clusterId());
    return member
        .freshStatus()
        .thenApply(core -> {
          if (!done) {
            checkAlone(core, request);
          }
          return new AdminResultEnvelope<>(
              new AdminResult.NewCluster(
                  done, request.newClusterId(), core.lastIndex(), core.lastTerm()),
              member.clusterId(),
              core);
        });
  }

  /**
   * Validates the request on a member that is fenced or runs on a copy. Such a member takes no part
   * in the original cluster, so that cluster may still be running.
   */
  private AdminResultEnvelope<AdminResult.NewCluster> foundFromInactive(
      InactiveData data, AdminRequest.ForceNewCluster request) {
    preconditions.checkCluster(data.clusterId(), request.clusterId());
    preconditions.checkEpoch(data.status(), request.operatorEpoch());
    checkVoter(data.status());
    return new AdminResultEnvelope<>(
        new AdminResult.NewCluster(
            false, request.newClusterId(), data.status().lastIndex(), data.status().lastTerm()),
        data.clusterId(),
        data.status());
  }

  /**
   * Persists the decision that {@link #forceNewCluster} has validated. Blocks until the member has
   * stopped, so it must not run on one of the member's own threads (its lanes).
   */
  public void decide(AdminRequest.ForceNewCluster request, AdminResult.NewCluster found) {
    if (found.alreadyDone()) {
      return;
    }
    try {
      preconditions
          .node()
          .forceNewCluster(
              new NewClusterDecision(
                  request.clusterId(), request.newClusterId(), request.operatorEpoch()));
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed(
          "the decision to force a new cluster could not be written", e);
    }
  }

  /**
   * Deactivates a member of a cluster that a forced recovery has replaced. Blocks until the member
   * has stopped, so it must not run on one of the member's own threads.
   */
  public AdminResultEnvelope<AdminResult.Changed> fence(AdminRequest.Fence request) {
    RaftNode node = preconditions.node();
    if (request.successorClusterId().equals(request.clusterId())) {
      throw ProblemException.badRequest(
          "successorClusterId equals clusterId %s: name the cluster that replaced it"
              .formatted(request.clusterId()));
    }
    MemberId meant = AdminPreconditions.id(request.member());
    if (!meant.equals(node.self())) {
      throw ProblemException.badRequest(
          "member is %s, but this is %s: check the address".formatted(meant, node.self()));
    }
    Optional<InactiveData> inactive = node.inactive();
    inactive.ifPresent(data -> preconditions.checkCluster(data.clusterId(), request.clusterId()));
    CoreStatus core =
        inactive
            .map(InactiveData::status)
            .orElseGet(() -> preconditions.member(request.clusterId()).status());
    preconditions.checkEpoch(core, request.operatorEpoch());
    try {
      node.fence(request.successorClusterId());
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the fence could not be written", e);
    }
    return new AdminResultEnvelope<>(
        new AdminResult.Changed(
            inactive.isPresent(), core.term(), MemberStatusBuilder.configuration(core)),
        request.clusterId(),
        core);
  }

  /**
   * Requires that the member is a voter that is asking for votes. Such a voter has not heard from a
   * leader for an election timeout, so no leader lease depends on that voter.
   */
  private void checkAlone(CoreStatus core, AdminRequest.ForceNewCluster request) {
    preconditions.checkEpoch(core, request.operatorEpoch());
    checkVoter(core);
    MemberId self = preconditions.node().self();
    boolean asksForVotes = core.role() == Role.PRE_CANDIDATE || core.role() == Role.CANDIDATE;
    if (!asksForVotes || core.leader().isPresent()) {
      throw ProblemException.conflict(
          Problem.NOT_YET,
          core.leader().isPresent()
              ? "%s reports that %s is the leader: there is no need to force a new cluster"
                  .formatted(self.name(), core.leader().get().name())
              : self.name()
                  + " has been without a leader for less than an election timeout: repeat the"
                  + " call");
    }
  }

  private void checkVoter(CoreStatus core) {
    MemberId self = preconditions.node().self();
    if (!core.configuration().isVoter(self)) {
      throw ProblemException.conflict(
          Problem.NOT_YET, self.name() + " is not a voter: choose one of the voters");
    }
  }
}
