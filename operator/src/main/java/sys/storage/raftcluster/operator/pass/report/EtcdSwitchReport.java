package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.plan.StandbyTransition;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/** What the conditions and events say about a switch from etcd. */
public final class EtcdSwitchReport {

  /** The warning for a cluster that is deleted before etcd has its writes back. */
  public static final ClusterEvent ABANDONED =
      ClusterEvent.warning(
          StandbyReason.SWITCH_ABANDONED,
          "the cluster was deleted during a switch, so etcd may still refuse writes: check etcdctl alarm list, and run etcdctl alarm disarm once the members have stopped");

  private static final String SWITCHABLE = "Switchable";

  private EtcdSwitchReport() {}

  /** Whether the status shows a switch that is neither complete nor completely undone. */
  public static boolean showsSwitch(RaftClusterStatus status) {
    return Stream.of(
            StandbyReason.SWITCHING,
            StandbyReason.AWAITING_ETCD_SHUTDOWN,
            StandbyReason.SWITCH_BLOCKED,
            StandbyReason.UNDOING_SWITCH)
        .anyMatch(reason -> status.conditions().stream().anyMatch(reason::matches));
  }

  /** Returns the verdict of Promoted during a switch. */
  static Optional<Verdict> promoted(ReportInputs it) {
    if (it.desired().standby()) {
      return Optional.empty();
    }
    Optional<NodeStatus> leader = StandbyTransition.leader(it.seen());
    if (leader.isEmpty() && showsSwitch(it.before())) {
      return Optional.of(
          new Verdict(
              false,
              StandbyReason.SWITCHING,
              "the switch goes on once the cluster has a leader, and etcd may refuse writes meanwhile"));
    }
    return leader
        .flatMap(NodeStatus::standby)
        .filter(status -> status.role().equals(StandbyStatus.PROMOTING))
        .flatMap(StandbyStatus::copying)
        .flatMap(copying -> copying.etcd().map(etcd -> step(copying, etcd)));
  }

  private static Verdict step(Copying copying, EtcdSwitch etcd) {
    boolean refused = copying.state().equals(Copying.REFUSED);
    if (!refused && etcd.step().equals(EtcdSwitch.AWAITING_SHUTDOWN)) {
      return new Verdict(
          false,
          StandbyReason.AWAITING_ETCD_SHUTDOWN,
          "stop etcd now, and give its Service to the members. The leader reports: "
              + copying.message());
    }
    String writes =
        etcd.writesStopped() ? "has stopped etcd's writes" : "has not stopped etcd's writes yet";
    if (refused || copying.state().equals(Copying.DISCONNECTED)) {
      return new Verdict(
          false,
          StandbyReason.SWITCH_BLOCKED,
          "the switch %s, and cannot go on: %s. To undo it, set spec.replicaOf again"
              .formatted(writes, copying.message()));
    }
    // The leader's message counts keys, so quoting it would cause a status write in every pass.
    return new Verdict(
        false,
        StandbyReason.SWITCHING,
        "keep etcd running: the cluster is comparing the two stores, and " + writes);
  }

  /** Returns the verdict of Replicating for a standby that may still have an alarm in etcd. */
  static Optional<Verdict> undoing(Copying copying) {
    return copying
        .etcd()
        .filter(etcd -> !etcd.step().equals(EtcdSwitch.NONE))
        .map(_ ->
            new Verdict(
                false,
                StandbyReason.UNDOING_SWITCH,
                "etcd may still refuse writes: " + copying.message()));
  }

  /** Returns the result of the leader's check, until the cluster has taken over. */
  static Optional<Condition> switchable(ReportInputs it) {
    Optional<NodeStatus> leader = StandbyTransition.leader(it.seen());
    Optional<EtcdSwitch> etcd =
        leader.flatMap(NodeStatus::standby).flatMap(StandbyStatus::copying).flatMap(Copying::etcd);
    if (etcd.isEmpty() && !it.cluster().getSpec().replicaOf().namesEtcd()) {
      return Optional.empty();
    }
    Verdict verdict =
        etcd.flatMap(EtcdSwitch::check)
            .filter(_ ->
                !it.desired().standby()
                    || StandbyTransition.hasAccess(it.seen(), leader.orElseThrow()))
            .map(EtcdSwitchReport::checked)
            .orElse(
                new Verdict(
                    false, StandbyReason.NOT_CHECKED, "the leader checks etcd once it follows it"));
    return Optional.of(Conditions.condition(it, SWITCHABLE, verdict));
  }

  private static Verdict checked(EtcdCheckResult result) {
    var text = new StringJoiner("\n").add(result.summary());
    result.findings().forEach(finding -> text.add(finding.severity() + ": " + finding.text()));
    result
        .riskCode()
        .ifPresent(code ->
            text.add(
                "to accept the risk, annotate the RaftCluster with %s=%s"
                    .formatted(Annotations.CONFIRM, code)));
    return new Verdict(
        result.passed(),
        result.passed() ? StandbyReason.CHECK_PASSED : StandbyReason.CHECK_FAILED,
        text.toString());
  }

  static Optional<HealthDiagnosis.Trouble> formerEtcd(ReportInputs it) {
    return it.seen()
        .active()
        .flatMap(node ->
            node
                .standby()
                .flatMap(StandbyStatus::promotion)
                .flatMap(StandbyStatus.Promotion::etcdAnswersAt)
                .stream())
        .sorted()
        .findFirst()
        .map(url ->
            new HealthDiagnosis.Trouble(
                StandbyReason.FORMER_ETCD_ANSWERS,
                "the replaced etcd answers at %s: stop it, because its clients read old data and keep their locks there"
                    .formatted(url)));
  }

  static Optional<HealthDiagnosis.Trouble> trouble(ReportInputs it) {
    return promoted(it)
        .filter(verdict -> verdict.reason().equals(StandbyReason.SWITCH_BLOCKED))
        .map(verdict -> new HealthDiagnosis.Trouble(verdict.reason(), verdict.text()));
  }

  static Optional<ClusterEvent> event(RaftClusterStatus before, RaftClusterStatus after) {
    StandbyReason awaiting = StandbyReason.AWAITING_ETCD_SHUTDOWN;
    return Conditions.find(after, SwitchoverConditions.PROMOTED)
        .filter(awaiting::matches)
        .filter(_ -> before.conditions().stream().noneMatch(awaiting::matches))
        .map(now -> ClusterEvent.normal(awaiting, now.getMessage()));
  }
}
