package sys.storage.raftcluster.operator.pass.report;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.plan.Healing;
import sys.storage.raftcluster.operator.pass.plan.QuorumArithmetic;
import sys.storage.raftcluster.operator.pass.plan.Situation;
import sys.storage.raftcluster.operator.pass.plan.Spread;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/** Reports whether the quorum survives the loss of any one Kubernetes node, and of any one zone. */
public final class FaultTolerance {

  private static final String TYPE = RaftClusterStatus.FAULT_TOLERANT;

  private FaultTolerance() {}

  static Condition condition(ReportInputs it) {
    if (it.desired().replicas() == 0) {
      return Conditions.condition(it, TYPE, tooFew(it));
    }
    Optional<String> unreadable = it.seen().topology().unreadable();
    if (unreadable.isPresent()) {
      return Conditions.unknown(
          it,
          TYPE,
          HealthReason.NODES_UNREADABLE,
          ("the operator cannot read Nodes and PersistentVolumes (%s), so it neither checks the"
                  + " placement nor heals: see Permissions in docs/start/install.md")
              .formatted(unreadable.get()));
    }
    return it.situation()
        .map(situation -> Conditions.condition(it, TYPE, verdict(it, situation)))
        .orElseGet(() ->
            Conditions.unknown(
                it, TYPE, HealthReason.NO_LEADER, "only a leader knows which voters are active"));
  }

  /** Whether the condition says that one node or zone holds too many voters. */
  static boolean isCrowded(Condition condition) {
    return HealthReason.MAJORITY_ON_ONE_NODE.matches(condition)
        || HealthReason.MAJORITY_IN_ONE_ZONE.matches(condition);
  }

  /** The warning for {@code Degraded}. That condition stays false, because nothing has failed. */
  static Optional<Verdict> localVolumes(ReportInputs it) {
    int replicas = it.desired().replicas();
    boolean local =
        it.seen().claims().headMap(replicas).values().stream()
            .flatMap(claim -> it.seen().topology().volumeOf(claim).stream())
            .anyMatch(ObservedVolume::local);
    if (!local || replicas >= 3) {
      return Optional.empty();
    }
    return Optional.of(
        new Verdict(
            false,
            HealthReason.LOCAL_VOLUMES_WITHOUT_HEALING,
            "warning: the volumes are local, so an upgrade of the node pool can delete all data,"
                + " because providers override the disruption budget: set spec.replicas to at least 3, so that a lost member can be replaced"));
  }

  /** Warns when the voters become crowded. */
  static Optional<ClusterEvent> warning(RaftClusterStatus before, RaftClusterStatus after) {
    return Conditions.find(after, TYPE)
        .filter(FaultTolerance::isCrowded)
        .filter(_ -> Conditions.find(before, TYPE).filter(FaultTolerance::isCrowded).isEmpty())
        .flatMap(ClusterEvent::warningOf);
  }

  private static Verdict verdict(ReportInputs it, Situation situation) {
    Verdict incoming = verdict(it, situation, situation.configuration().voters());
    return incoming.holds() && situation.configuration().isJoint()
        ? verdict(it, situation, situation.configuration().outgoing())
        : incoming;
  }

  private static Verdict verdict(ReportInputs it, Situation situation, Set<MemberId> voters) {
    Spread active = Spread.of(it.seen(), voters, situation.live());
    if (active.survives()) {
      return active.fullestZone().voters().isEmpty()
          ? new Verdict(
              true,
              HealthReason.SURVIVES_NODE_LOSS,
              "the quorum survives the loss of any one Kubernetes node; the nodes name no zones")
          : new Verdict(
              true,
              HealthReason.SURVIVES_ZONE_LOSS,
              "the quorum survives the loss of any one Kubernetes node, and of any one zone");
    }
    if (QuorumArithmetic.maxUnavailable(voters.size()) == 0) {
      return tooFew(it);
    }
    Spread all = Spread.of(it.seen(), voters, voters);
    if (all.excess(all.fullestNode()) > 0) {
      return new Verdict(
          false,
          HealthReason.MAJORITY_ON_ONE_NODE,
          crowded(it, situation, "Kubernetes node", all.fullestNode()));
    }
    if (all.excess(all.fullestZone()) > 0) {
      return new Verdict(
          false,
          HealthReason.MAJORITY_IN_ONE_ZONE,
          crowded(it, situation, "zone", all.fullestZone()));
    }
    String missing =
        voters.stream()
            .map(MemberId::name)
            .filter(name -> !active.nodes().containsKey(name))
            .collect(joining(", "));
    return new Verdict(
        false,
        HealthReason.VOTERS_UNAVAILABLE,
        "the loss of a Kubernetes node or zone can end the quorum: bring back or replace "
            + missing);
  }

  private static Verdict tooFew(ReportInputs it) {
    int wanted = it.desired().replicas();
    return new Verdict(
        false,
        HealthReason.TOO_FEW_VOTERS,
        "the cluster cannot spare a voter: "
            + (wanted < 3
                ? "set spec.replicas to at least 3"
                : "the Progressing condition says why it has fewer than " + wanted));
  }

  private static String crowded(
      ReportInputs it, Situation situation, String kind, Spread.Domain domain) {
    return "the loss of %s %s would end the quorum, because it holds %s: a voter needs another %s; %s"
        .formatted(
            kind,
            domain.name(),
            String.join(", ", domain.voters()),
            kind,
            Healing.podToMove(situation)
                .map("delete the pod %s, whose volume also works in a better place"::formatted)
                .orElseGet(() ->
                    Remedies.replace(
                        it, domain.voters().getLast(), Healing.ofCrowding(situation))));
  }
}
