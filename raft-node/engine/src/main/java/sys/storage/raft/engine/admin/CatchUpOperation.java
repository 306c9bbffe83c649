package sys.storage.raft.engine.admin;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftMember;

/** The step before the joint configuration, which waits until the learners have the log. */
public final class CatchUpOperation {

  private final AdminPreconditions preconditions;

  CatchUpOperation(AdminPreconditions preconditions) {
    this.preconditions = preconditions;
  }

  /** Completes when all learners have caught up. On a timeout, reports their progress so far. */
  public CompletableFuture<AdminResultEnvelope<AdminResult.CatchUpProgress>> run(
      AdminRequest.CatchUp request) {
    Duration patience = AdminPreconditions.patience(request.timeoutMillis());
    RaftMember member = preconditions.member(request.clusterId());
    return preconditions
        .leaderStatus(member, request)
        .thenCompose(_ ->
            member.awaitStatus(
                core -> core.role() != Role.LEADER || catchUp(core).caughtUp(), patience))
        .thenApply(core -> {
          preconditions.checkLeads(core);
          preconditions.checkEpoch(core, request.operatorEpoch());
          return new AdminResultEnvelope<>(catchUp(core), request.clusterId(), core);
        });
  }

  private static AdminResult.CatchUpProgress catchUp(CoreStatus core) {
    Set<MemberId> learners = core.configuration().learners();
    List<NodeStatus.Peer> progress =
        core.peers().stream()
            .filter(peer -> learners.contains(peer.member()))
            .map(peer -> MemberStatusBuilder.peer(core, peer))
            .toList();
    return new AdminResult.CatchUpProgress(
        progress.size() == learners.size() && progress.stream().allMatch(NodeStatus.Peer::caughtUp),
        progress);
  }
}
