package sys.storage.raftcluster.operator.pass.report;

import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;

/** The events of a cluster that has changed its role or discarded writes. */
final class StandbyEvents {

  private StandbyEvents() {}

  static Stream<ClusterEvent> of(RaftClusterStatus before, RaftClusterStatus after) {
    return Stream.of(
            role(before, after), diverged(before, after), EtcdSwitchReport.event(before, after))
        .flatMap(Optional::stream);
  }

  private static Optional<ClusterEvent> role(RaftClusterStatus before, RaftClusterStatus after) {
    if (after.standby().role().equals(before.standby().role())) {
      return Optional.empty();
    }
    return switch (after.standby().role()) {
      case StandbyStatus.STANDBY ->
          Optional.of(
              ClusterEvent.normal(
                  StandbyReason.BECAME_STANDBY,
                  "the cluster is now a standby, and refuses writes"));
      case StandbyStatus.PRIMARY ->
          Conditions.find(after, SwitchoverConditions.PROMOTED)
              .map(promoted ->
                  StandbyReason.LOSSLESS.matches(promoted)
                      ? ClusterEvent.normal(StandbyReason.PROMOTED, promoted.getMessage())
                      : ClusterEvent.warning(StandbyReason.PROMOTED, promoted.getMessage()));
      case StandbyStatus.FENCED ->
          Optional.of(
              ClusterEvent.warning(
                  StandbyReason.FENCED,
                  Conditions.find(after, StatusReader.REPLICATING)
                      .filter(StandbyReason.FENCED::matches)
                      .map(condition -> condition.getMessage())
                      .orElse("a standby has taken over, so this cluster refuses writes")));
      default -> Optional.empty();
    };
  }

  private static Optional<ClusterEvent> diverged(
      RaftClusterStatus before, RaftClusterStatus after) {
    Optional<String> known =
        Conditions.find(before, SwitchoverConditions.DIVERGED).map(SwitchoverConditions::revisions);
    return Conditions.find(after, SwitchoverConditions.DIVERGED)
        .filter(now -> !known.equals(Optional.of(SwitchoverConditions.revisions(now))))
        .map(now -> ClusterEvent.warning(StandbyReason.DIVERGED, now.getMessage()));
  }
}
