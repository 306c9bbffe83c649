package sys.storage.raftcluster.operator.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.WantedPod;

/** Maintains the pod that archives the log of a cluster, and the condition {@code LogArchived}. */
final class LogArchivePodReconciler {

  private static final Duration NEXT_LOOK = Duration.ofSeconds(10);

  /** Nothing is archived between two pods. */
  private static final Duration WHILE_STARTING = Duration.ofSeconds(1);

  private final PodLifecycle pods;
  private final BackupWrites writes;
  private final MemberReports members;
  private final ClusterGauges figures;
  private final InstantSource clock;

  /** When this process began to work. It may have waited for the Lease before. */
  private final AtomicReference<Optional<Instant>> firstPass =
      new AtomicReference<>(Optional.empty());

  LogArchivePodReconciler(
      PodLifecycle pods,
      BackupWrites writes,
      MemberReports members,
      ClusterGauges figures,
      InstantSource clock) {
    this.pods = pods;
    this.writes = writes;
    this.members = members;
    this.figures = figures;
    this.clock = clock;
  }

  /** A hibernating cluster writes nothing, and none of its members would answer. */
  static boolean isWanted(RaftCluster cluster) {
    BackupSpec backup = cluster.getSpec().backup();
    return backup.archive() && backup.destination().asked() && cluster.getSpec().replicas() > 0;
  }

  /**
   * Creates, replaces or deletes the archive pod as needed. Idempotent.
   *
   * @return when to reconcile again; empty if the cluster's log is not archived
   */
  Optional<Instant> work(RaftCluster cluster) {
    if (!isWanted(cluster)) {
      figures.remove(cluster, Figure.LOG_ARCHIVED);
      writes.withdraw(cluster, ClusterCondition.ARCHIVED);
      pods.remove(cluster, BackupPods.archiveNameFor(cluster));
      return Optional.empty();
    }
    WantedPod wanted =
        new BackupPods(cluster, cluster.getSpec().backup().destination()).toArchive();
    PodOutcome outcome = pods.run(wanted, PodLimits.ARCHIVE);
    Optional<Finding> finding =
        switch (outcome) {
          case PodOutcome.Working pod ->
              answers(cluster)
                  .map(
                      it -> ArchiveEvidence.of(cluster, wanted.digest(), pod, it, clock.instant()));
          case PodOutcome.Blocked(BackupReason reason, String why) ->
              Optional.of(Finding.no(reason, why));
          case PodOutcome.Done _, PodOutcome.GivenUp _ -> {
            pods.remove(cluster, wanted.name());
            yield Optional.of(
                Finding.no(BackupReason.ARCHIVE_FAILS, "the pod that archives the log has ended"));
          }
        };
    finding.ifPresent(it -> {
      figures.set(cluster, Figure.LOG_ARCHIVED, it.holds());
      writes.report(cluster, ClusterCondition.ARCHIVED, it);
    });
    return Optional.of(
        clock.instant().plus(outcome.equals(PodLifecycle.STARTING) ? WHILE_STARTING : NEXT_LOOK));
  }

  /** Empty while an operator that has just started has not heard the members yet. */
  private Optional<MemberReports.Answers> answers(RaftCluster cluster) {
    Instant now = clock.instant();
    Instant first = firstPass.updateAndGet(it -> it.or(() -> Optional.of(now))).orElseThrow();
    return members
        .latest(cluster)
        .or(() ->
            Optional.of(new MemberReports.Answers(now, List.of(), Optional.empty()))
                .filter(_ -> first.plus(ArchiveEvidence.LONGEST_DELAY).isBefore(now)));
  }
}
