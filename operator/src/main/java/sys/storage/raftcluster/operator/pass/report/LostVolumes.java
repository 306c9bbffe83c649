package sys.storage.raftcluster.operator.pass.report;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.report.HealthDiagnosis.Trouble;

/** Names the voters' volumes that are gone while the cluster has no leader to replace them. */
final class LostVolumes {
  private LostVolumes() {}

  static Optional<Trouble> withoutLeader(ReportInputs it) {
    if (it.situation().isPresent() || it.desired().replicas() == 0 || Outage.majorityAnswers(it)) {
      return Optional.empty();
    }
    List<String> voters = it.voterNames();
    List<String> lost =
        it.seen().claims().values().stream()
            .filter(claim -> it.seen().node(claim.ordinal()).isEmpty())
            .filter(claim -> isGone(it.seen().topology(), claim))
            .map(claim -> it.desired().names().pod(claim.ordinal()))
            .filter(voters::contains)
            .toList();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    String fact =
        lost.size() == 1
            ? "the volume of %s is gone".formatted(lost.getFirst())
            : "the volumes of %s are gone".formatted(String.join(", ", lost));
    return Optional.of(
        new Trouble(HealthReason.VOLUME_LOST, fact + remedy(it, voters.size(), lost.size())));
  }

  private static boolean isGone(ObservedTopology topology, ObservedClaim claim) {
    return claim.lost()
        || (topology.unreadable().isEmpty()
            && topology.volumeOf(claim).filter(ObservedVolume::lacksHost).isPresent());
  }

  private static String remedy(ReportInputs it, int voters, int lost) {
    if (2 * lost < voters) {
      return ", but the other voters are a majority: bring their pods back";
    }
    if (lost == voters) {
      return ", and no voter is left: restore a backup, see docs/operate/restore.md";
    }
    return ", so no majority is left: read docs/repair/lost-majority.md, because acknowledged"
        + " writes may be lost, and "
        + it.seen()
            .active()
            .max(
                Comparator.comparingLong(NodeStatus::lastTerm)
                    .thenComparingLong(NodeStatus::lastIndex))
            .map(survivor ->
                "run kubectl annotate raftcluster -n %s %s %s=%s/%s"
                    .formatted(
                        it.cluster().getMetadata().getNamespace(),
                        it.desired().names().cluster(),
                        Annotations.FORCE_NEW_CLUSTER,
                        survivor.member().name(),
                        it.seen().recorded().clusterId().map(UUID::toString).orElse("")))
            .orElse("bring back the pod of a remaining voter");
  }
}
