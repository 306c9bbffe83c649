package sys.storage.raftcluster.operator.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.Names;

/** Derives the condition {@code LogArchived} from what the archive pod has told the members. */
final class ArchiveEvidence {

  /** A healthy archive is less than ten seconds behind. */
  static final Duration LONGEST_DELAY = Duration.ofSeconds(30);

  /** A container that cannot archive exits sooner than this. */
  private static final Duration STEADY = Duration.ofMinutes(1);

  private ArchiveEvidence() {}

  /**
   * Judges the archive.
   *
   * @param archiver the ID of the pod that the spec asks for
   */
  static Finding of(
      RaftCluster cluster,
      String archiver,
      PodOutcome.Working pod,
      MemberReports.Answers answers,
      Instant now) {
    String id = ScheduledBackups.clusterId(cluster);
    List<NodeStatus> members =
        answers.members().stream()
            .filter(it -> it.clusterId().map(UUID::toString).equals(Optional.of(id)))
            .toList();
    // Only the member that the pod reads from has a fresh value.
    Optional<NodeStatus.Archive> progress =
        members.stream()
            .flatMap(it -> it.archive().stream())
            .filter(it -> it.archiver().equals(archiver))
            .min(Comparator.comparingLong(NodeStatus.Archive::delayMillis));
    Duration age = Duration.between(answers.askedAt(), now);
    boolean steady = pod.runningSince().filter(it -> it.plus(STEADY).isBefore(now)).isPresent();
    Optional<String> missingKey =
        progress
            .filter(it -> isRecent(age.plusMillis(it.delayMillis())))
            .flatMap(NodeStatus.Archive::missingKey);
    if (missingKey.isPresent()) {
      return Finding.no(
          BackupReason.KEY_MISSING,
          "new writes are archived, but earlier files need the key %s..., which the Secret %s lacks: put it back below the new key, or delete those backups"
              .formatted(
                  missingKey.get(),
                  cluster.getSpec().backup().destination().encryption().keySecret()));
    }
    if (progress.filter(it -> isRecent(age.plusMillis(it.delayMillis()))).isPresent()) {
      return Finding.yes(
          BackupReason.ARCHIVING,
          "the log is being archived continuously to "
              + cluster.getSpec().backup().destination().locationOf(""));
    }
    // The last error of a container that has run steadily since is not the cause.
    if (!steady && pod.trouble().isPresent()) {
      return Finding.no(BackupReason.ARCHIVE_FAILS, pod.trouble().get());
    }
    if (!steady && progress.isEmpty()) {
      return Finding.no(BackupReason.STARTING, "the pod that archives the log is starting");
    }
    return Finding.no(
        BackupReason.ARCHIVE_LAGS,
        "%s; see kubectl logs -n %s %s -c %s"
            .formatted(
                progress
                    .map(it ->
                        "the last progress that a member knows of is up to %s, and kubectl raft backups shows the real end"
                            .formatted(it.until()))
                    .orElse("no member that answers the operator knows of progress of the archive"),
                cluster.getMetadata().getNamespace(),
                BackupPods.archiveNameFor(cluster),
                Names.CONTAINER));
  }

  private static boolean isRecent(Duration delay) {
    return delay.compareTo(LONGEST_DELAY) <= 0;
  }
}
