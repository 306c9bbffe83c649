package sys.storage.raftcluster.operator.pass.report;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.MemberRole;
import sys.storage.raftcluster.api.MemberStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.DesiredState;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.plan.Situation;

/**
 * All inputs of a report.
 *
 * @param drawnId the ID that was generated for a cluster that has not been created yet
 */
public record ReportInputs(
    RaftCluster cluster,
    DesiredState desired,
    Observation seen,
    Action action,
    Outcome outcome,
    UUID drawnId,
    Instant now) {

  public ReportInputs with(Outcome other) {
    return new ReportInputs(cluster, desired, seen, action, other, drawnId, now);
  }

  public ReportInputs with(RaftCluster other) {
    return new ReportInputs(other, desired, seen, action, outcome, drawnId, now);
  }

  WaitConditions waitConditions() {
    return new WaitConditions(before().conditions(), cluster.getMetadata().getGeneration(), now);
  }

  RaftClusterStatus before() {
    return cluster.getStatus() == null ? RaftClusterStatus.EMPTY : cluster.getStatus();
  }

  /** Returns the situation as the leader sees it; empty if there is no leader. */
  Optional<Situation> situation() {
    return seen.leader() instanceof LookupResult.Value<NodeStatus>(NodeStatus leader)
            && leader.clusterId().isPresent()
        ? Optional.of(new Situation(desired, seen, leader, now))
        : Optional.empty();
  }

  /** The step that the status should show. */
  ReconfigStep step() {
    if (action instanceof Action.LeaveJoint
        && outcome instanceof Outcome.Done(boolean complete)
        && complete) {
      return ReconfigStep.NONE;
    }
    return action.step().orElse(before().currentReconfigStep());
  }

  /**
   * Whether the spec requests different members from those that the membership change in progress
   * will produce. The operator starts on that request when the current change has finished.
   */
  boolean deferred() {
    return situation()
        .filter(situation ->
            situation.configuration().isJoint()
                || step() == ReconfigStep.COMMIT_NEW
                || step() == ReconfigStep.LEAVE_JOINT)
        .map(situation -> !wantedVote(situation.configuration()))
        .orElse(false);
  }

  /** Whether the (incoming) voters occupy exactly the desired ordinals. */
  boolean wantedVote(Configuration configuration) {
    return configuration.voters().size() == desired.replicas()
        && configuration.voters().stream()
            .map(MemberId::name)
            .map(desired.names()::ordinal)
            .allMatch(ordinal -> ordinal.isPresent() && ordinal.getAsInt() < desired.replicas());
  }

  /** The names of the voters, according to the members or else to the previous status. */
  List<String> voterNames() {
    return seen.leaderOrLatest()
        .map(node -> node.configuration().configuration().voters().stream().map(MemberId::name))
        .orElseGet(() ->
            before().members().stream()
                .filter(it -> it.role() == MemberRole.LEADER || it.role() == MemberRole.VOTER)
                .map(MemberStatus::nodeID))
        .toList();
  }
}
