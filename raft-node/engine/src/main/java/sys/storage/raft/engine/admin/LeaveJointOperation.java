package sys.storage.raft.engine.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.RaftMember;

/**
 * The last step of a membership change, which waits until the members know the new configuration.
 */
public final class LeaveJointOperation {

  private final AdminPreconditions preconditions;
  private final Predicate<MemberId> reachable;

  /**
   * @param reachable whether there is a connection to the member
   */
  LeaveJointOperation(AdminPreconditions preconditions, Predicate<MemberId> reachable) {
    this.preconditions = preconditions;
    this.reachable = reachable;
  }

  /**
   * Tells the removed members about their removal. The call completes when the remaining members
   * know that C(new) is committed and the removed members have confirmed their removal. Unreachable
   * members are not waited for. On a timeout, the result lists the members that have not confirmed.
   */
  public CompletableFuture<AdminResultEnvelope<AdminResult.LeaveProgress>> run(
      AdminRequest.LeaveJoint request) {
    Duration patience = AdminPreconditions.patience(request.timeoutMillis());
    RaftMember member = preconditions.member(request.clusterId());
    var removed = new TreeSet<MemberId>();
    request.removed().forEach(gone -> removed.add(AdminPreconditions.id(gone)));
    return preconditions
        .leaderStatus(member, request)
        .thenCompose(found -> {
          check(found, request, removed);
          member.post(new Event.AnnounceRemoval(removed, request.operatorEpoch()));
          return member.awaitStatus(
              core -> core.role() != Role.LEADER || left(core, member.self(), removed).finished(),
              patience);
        })
        .thenApply(core -> {
          preconditions.checkLeads(core);
          return new AdminResultEnvelope<>(
              left(core, member.self(), removed), request.clusterId(), core);
        });
  }

  private static void check(
      CoreStatus core, AdminRequest.LeaveJoint request, Set<MemberId> removed) {
    Configuration configuration = core.configuration();
    if (core.configurationIndex() != request.expectedConfigurationIndex()) {
      throw ProblemException.conflict(
          Problem.CONFIGURATION_CONFLICT,
          "expectedConfigurationIndex is %d, but the current configuration has index %d"
              .formatted(request.expectedConfigurationIndex(), core.configurationIndex()),
          MemberStatusBuilder.configuration(core));
    }
    if (configuration.isJoint()) {
      throw ProblemException.conflict(
          Problem.CONFIGURATION_CONFLICT,
          "configuration %d is still joint: call commit-new first"
              .formatted(core.configurationIndex()),
          MemberStatusBuilder.configuration(core));
    }
    if (!core.configurationCommitted()) {
      throw ProblemException.conflict(
          Problem.NOT_YET,
          "configuration %d is not committed yet".formatted(core.configurationIndex()),
          MemberStatusBuilder.configuration(core));
    }
    for (MemberId member : removed) {
      if (configuration.contains(member)) {
        throw ProblemException.badRequest(
            "'removed' lists %s, which is still a member of configuration %d"
                .formatted(member, core.configurationIndex()));
      }
    }
  }

  /** Reports which members have confirmed C(new) or their own removal, and which have not. */
  private AdminResult.LeaveProgress left(CoreStatus core, MemberId self, Set<MemberId> removed) {
    var confirmed = new ArrayList<Member>();
    var waiting = new ArrayList<Member>();
    boolean finished = true;
    if (core.configuration().contains(self)) {
      confirmed.add(Member.of(self));
    }
    for (CoreStatus.PeerStatus peer : core.peers()) {
      if (!core.configuration().contains(peer.member())) {
        continue;
      }
      if (peer.commitIndex() >= core.configurationIndex()) {
        confirmed.add(Member.of(peer.member()));
      } else {
        waiting.add(Member.of(peer.member()));
        finished &= !peer.active();
      }
    }
    for (MemberId gone : removed) {
      if (core.removalConfirmed().contains(gone)) {
        confirmed.add(Member.of(gone));
      } else {
        waiting.add(Member.of(gone));
        finished &= !reachable.test(gone);
      }
    }
    return new AdminResult.LeaveProgress(finished, confirmed, waiting);
  }
}
