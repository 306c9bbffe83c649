package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Maintains the pod that archives the log of a cluster. The condition {@code LogArchived} reports
 * whether archiving works. A failure becomes visible because the pod's container exits once
 * archiving has failed for half a minute.
 */
final class LogArchivePodReconciler {

  private static final String MANAGER = "raftcluster-archive";

  /**
   * Archiving counts as working once the container has run for this long, because a container that
   * cannot archive exits sooner.
   */
  private static final Duration STEADY = Duration.ofMinutes(1);

  private static final Duration NEXT_LOOK = Duration.ofSeconds(20);

  private final BackupPodClient pods;
  private final BackupWrites writes;
  private final InstantSource clock;

  LogArchivePodReconciler(BackupPodClient pods, BackupWrites writes, InstantSource clock) {
    this.pods = pods;
    this.writes = writes;
    this.clock = clock;
  }

  /**
   * Creates, replaces or deletes the archive pod as needed. Idempotent.
   *
   * @return when to reconcile again; empty if the cluster's log is not archived
   */
  Optional<Instant> work(RaftCluster cluster) {
    BackupSpec wanted = cluster.getSpec().backup();
    Optional<Pod> found =
        pods.find(cluster.getMetadata().getNamespace(), BackupPods.archiveNameFor(cluster));
    // A hibernating cluster writes nothing, and none of its members would answer.
    if (!wanted.archive() || !wanted.destination().asked() || cluster.getSpec().replicas() == 0) {
      found.ifPresent(pods::delete);
      report(cluster, Optional.empty());
      return Optional.empty();
    }
    Pod pod = new BackupPods(cluster, wanted.destination()).toArchive();
    if (found.isEmpty()) {
      pods.create(pod);
    } else if (found.get().getMetadata().getDeletionTimestamp() == null) {
      boolean ended = PodProgress.of(found.get()) instanceof PodProgress.Lost;
      if (ended || !does(found.get()).equals(does(pod))) {
        pods.delete(found.get());
      } else {
        report(cluster, Optional.of(condition(found.get(), wanted)));
      }
    }
    return Optional.of(clock.instant().plus(NEXT_LOOK));
  }

  /**
   * Returns the image and the arguments, which decide whether the pod must be replaced. Other
   * fields are not compared, because the API server or a webhook may add to them.
   */
  private static List<String> does(Pod pod) {
    Container container = pod.getSpec().getContainers().getFirst();
    return Stream.concat(Stream.of(container.getImage()), container.getArgs().stream()).toList();
  }

  private Condition condition(Pod pod, BackupSpec wanted) {
    if (isSteady(pod)) {
      return condition(
          "True",
          "Archiving",
          "the log is being archived continuously to %s"
              .formatted(wanted.destination().locationOf("")));
    }
    Optional<String> trouble =
        PodProgress.of(pod) instanceof PodProgress.Trying(var why, int _) ? why : Optional.empty();
    return trouble
        .map(why -> condition("False", "ArchiveFails", why))
        .orElseGet(
            () -> condition("False", "Starting", "the pod that archives the log is starting"));
  }

  private boolean isSteady(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .map(ContainerStatus::getState)
            .flatMap(state -> Optional.ofNullable(state).map(ContainerState::getRunning).stream())
            .map(ContainerStateRunning::getStartedAt)
            .anyMatch(since -> Instant.parse(since).plus(STEADY).isBefore(clock.instant()));
  }

  private static Condition condition(String status, String reason, String text) {
    return new ConditionBuilder()
        .withType(RaftClusterStatus.LOG_ARCHIVED)
        .withStatus(status)
        .withReason(reason)
        .withMessage(text)
        .build();
  }

  private void report(RaftCluster cluster, Optional<Condition> condition) {
    writes.condition(
        cluster,
        BackupWrites.conditions(cluster),
        RaftClusterStatus.LOG_ARCHIVED,
        condition,
        MANAGER);
  }
}
