package sys.storage.raft.engine.admin;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.MembershipChange;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;

/**
 * Changes the cluster's configuration. A call completes when its entry is committed.
 *
 * <p>The two unsafe changes violate the protocol. Each is allowed only in its own safety mode.
 */
public final class MembershipOperations {

  private static final Duration BIRTH_TIMEOUT = Duration.ofSeconds(10);

  private final AdminPreconditions preconditions;
  private final SafetyMode mode;

  MembershipOperations(AdminPreconditions preconditions, SafetyMode mode) {
    this.preconditions = preconditions;
    this.mode = mode;
  }

  /**
   * Makes a member that belongs to no cluster yet the only voter of a new cluster. The cluster is
   * ready when that member is the leader and has committed the configuration.
   */
  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> bootstrap(
      AdminRequest.Bootstrap request) {
    boolean alreadyDone = isCreated(request);
    RaftMember member = preconditions.member(request.clusterId());
    Duration patience = alreadyDone ? Duration.ZERO : BIRTH_TIMEOUT;
    return member
        .awaitStatus(MembershipOperations::lives, patience)
        .thenApply(core -> {
          if (!alreadyDone && !lives(core)) {
            throw ProblemException.outcomeUnknown(
                "the member is initialized but is not the leader of its cluster yet: check"
                    + " /admin/status");
          }
          preconditions.checkEpoch(core, request.operatorEpoch());
          return new AdminResultEnvelope<>(
              new AdminResult.Changed(
                  alreadyDone, core.term(), MemberStatusBuilder.configuration(core)),
              request.clusterId(),
              core);
        });
  }

  private static boolean lives(CoreStatus core) {
    return core.role() == Role.LEADER && core.configurationCommitted();
  }

  /** Bootstraps the member. Returns true if the member already belonged to this cluster. */
  private boolean isCreated(AdminRequest.Bootstrap request) {
    RaftNode node = preconditions.node();
    return switch (bootstrapped(request)) {
      case CREATED -> false;
      case ALREADY_DONE -> true;
      case OTHER_CLUSTER ->
          throw ProblemException.conflict(
              Problem.WRONG_CLUSTER,
              "clusterId is %s, but %s belongs to %s"
                  .formatted(
                      request.clusterId(),
                      node.self().name(),
                      node.clusterId().map(UUID::toString).orElse("none")));
      case OTHER_MEMBER ->
          throw ProblemException.conflict(
              Problem.WRONG_MEMBER,
              "the request names member %s, but this member is %s: check /admin/status"
                  .formatted(request.member().id(), node.self()));
    };
  }

  private RaftNode.BootstrapResult bootstrapped(AdminRequest.Bootstrap request) {
    try {
      return preconditions
          .node()
          .bootstrap(request.clusterId(), request.operatorEpoch(), request.member().id());
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the data directory could not be initialized", e);
    }
  }

  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> addLearner(
      AdminRequest.AddLearner request) {
    return change(
        request,
        request.expectedConfigurationIndex(),
        new MembershipChange.AddLearner(AdminPreconditions.id(request.member())));
  }

  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> removeLearner(
      AdminRequest.RemoveLearner request) {
    return change(
        request,
        request.expectedConfigurationIndex(),
        new MembershipChange.RemoveLearner(AdminPreconditions.id(request.member())));
  }

  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> enterJoint(
      AdminRequest.EnterJoint request) {
    refuseReadReplicas(request);
    return change(
        request,
        request.expectedConfigurationIndex(),
        new MembershipChange.EnterJoint(AdminPreconditions.voters(request.voters())));
  }

  /**
   * Refuses to make a read replica a voter. A read replica loses its disk when its pod is deleted,
   * so it must never count towards a majority. The Raft core cannot tell a read replica from any
   * other learner, so this method goes by the name: if the voters are demo-0, demo-1 and so on, the
   * read replicas are demo-read-0, demo-read-1 and so on.
   */
  private void refuseReadReplicas(AdminRequest.EnterJoint request) {
    Set<MemberId> voters = AdminPreconditions.voters(request.voters());
    RaftMember member = preconditions.member(request.clusterId());
    String cluster = member.self().name().replaceFirst("-[0-9]+$", "");
    for (MemberId learner : member.status().configuration().learners()) {
      if (voters.contains(learner)
          && learner.name().matches(Pattern.quote(cluster) + "-read-[0-9]+")) {
        throw ProblemException.badRequest(
            "%s is a read replica and cannot vote: add another member as a voter. %s"
                .formatted(learner.name(), Remedy.CHANGE_VOTERS.text()));
      }
    }
  }

  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> commitNew(
      AdminRequest.CommitNew request) {
    return change(request, request.expectedConfigurationIndex(), new MembershipChange.CommitNew());
  }

  /** Switches to C(new) with a single entry, without a joint configuration. */
  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> skipJoint(
      AdminRequest.UnsafeConfiguration request) {
    requireMode("configuration", SafetyMode.UNSAFE_NO_JOINT);
    return change(
        request,
        request.expectedConfigurationIndex(),
        new MembershipChange.SkipJoint(AdminPreconditions.voters(request.voters())));
  }

  private CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> change(
      AdminRequest request, long expectedIndex, MembershipChange change) {
    RaftMember member = preconditions.member(request.clusterId());
    return member
        .request(
            id -> new Event.ChangeMembership(id, change, expectedIndex, request.operatorEpoch()))
        .thenCompose(reply -> changed(member, reply, true));
  }

  /**
   * Imposes a list of voters on this member only. The call completes when the list is in effect and
   * durable on this member.
   */
  public CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> impose(
      AdminRequest.UnsafePeers request) {
    requireMode("peers", SafetyMode.UNSAFE_EARLY_VOTE);
    var peers =
        new StaticPeers(AdminPreconditions.voters(request.voters()), request.operatorEpoch());
    try {
      preconditions.node().joinWithoutLeader(request.clusterId());
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the blank member could not be initialized", e);
    }
    RaftMember member = preconditions.member(request.clusterId());
    return member
        .request(id -> new Event.ImposePeers(id, peers))
        .thenCompose(reply -> changed(member, reply, false));
  }

  /**
   * Converts the core's reply into the result of the call.
   *
   * @param committed whether the reply implies that the configuration is committed; if not, the
   *     commit index decides
   */
  private CompletableFuture<AdminResultEnvelope<AdminResult.Changed>> changed(
      RaftMember member, Reply reply, boolean committed) {
    return switch (reply) {
      case Reply.MembershipDone(
              long _,
              boolean alreadyDone,
              long index,
              Configuration configuration) ->
          AdminPreconditions.report(
              member,
              core ->
                  new AdminResult.Changed(
                      alreadyDone,
                      core.term(),
                      ConfigurationView.of(
                          index, committed || core.commitIndex() >= index, configuration)));
      case Reply.Refused refused -> throw preconditions.refused(refused.refusal());
      case Reply.Proposed _, Reply.ReadReady _, Reply.TransferDone _ ->
          throw new IllegalStateException("unexpected result of a membership change: " + reply);
    };
  }

  /**
   * Refuses an unsafe call unless the member runs in the required safety mode.
   *
   * @param call the name of the call in the admin API
   * @throws ProblemException when this member was started in another mode
   */
  public void requireMode(String call, SafetyMode required) {
    if (mode != required) {
      throw ProblemException.forbidden(
          Problem.FORBIDDEN,
          "/admin/unsafe/%s requires safetyMode %s, but this member was started with %s"
              .formatted(call, required.text(), mode.text()));
    }
  }
}
