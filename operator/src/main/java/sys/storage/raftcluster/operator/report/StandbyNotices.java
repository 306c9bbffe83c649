package sys.storage.raftcluster.operator.report;

import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.observe.Records;

/** The events of a cluster that has changed its role or discarded writes. */
final class StandbyNotices {

  private StandbyNotices() {}

  static Stream<Notice> of(RaftClusterStatus before, RaftClusterStatus after) {
    return Stream.concat(role(before, after).stream(), diverged(before, after).stream());
  }

  private static Optional<Notice> role(RaftClusterStatus before, RaftClusterStatus after) {
    if (after.standby().role().equals(before.standby().role())) {
      return Optional.empty();
    }
    return switch (after.standby().role()) {
      case StandbyStatus.STANDBY ->
          Optional.of(
              Notice.normal("BecameStandby", "the cluster is now a standby, and refuses writes"));
      case StandbyStatus.PRIMARY ->
          Conditions.find(after, Switchover.PROMOTED)
              .map(
                  promoted ->
                      promoted.getReason().equals(Switchover.LOSSLESS)
                          ? Notice.normal(Switchover.PROMOTED, promoted.getMessage())
                          : Notice.warning(Switchover.PROMOTED, promoted.getMessage()));
      case StandbyStatus.FENCED ->
          Optional.of(
              Notice.warning(
                  Replication.FENCED,
                  Conditions.find(after, Records.REPLICATING)
                      .filter(condition -> condition.getReason().equals(Replication.FENCED))
                      .map(condition -> condition.getMessage())
                      .orElse("a standby has taken over, so this cluster refuses writes")));
      default -> Optional.empty();
    };
  }

  private static Optional<Notice> diverged(RaftClusterStatus before, RaftClusterStatus after) {
    Optional<String> known =
        Conditions.find(before, Switchover.DIVERGED).map(Switchover::revisions);
    return Conditions.find(after, Switchover.DIVERGED)
        .filter(now -> !known.equals(Optional.of(Switchover.revisions(now))))
        .map(now -> Notice.warning(Switchover.DIVERGED, now.getMessage()));
  }
}
