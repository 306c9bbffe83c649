package sys.storage.raftcluster.operator.users;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.act.OperatorEpoch;
import sys.storage.raftcluster.operator.observe.AdminClients;
import sys.storage.raftcluster.operator.observe.MemberReports;

/** Finds the members of a cluster from what the main controller has just observed. Thread-safe. */
public record UserStores(
    MemberReports reports, AdminClients nodes, OperatorEpoch epoch, InstantSource clock) {
  /** An older observation may name an address that another pod has by now. */
  private static final Duration RECENT = Duration.ofSeconds(20);

  Optional<UserStore> of(RaftCluster cluster) {
    return reports
        .latest(cluster)
        .filter(it -> it.askedAt().plus(RECENT).isAfter(clock.instant()))
        .flatMap(MemberReports.Answers::seen)
        .map(seen -> new UserStore(cluster, seen, nodes, epoch));
  }
}
