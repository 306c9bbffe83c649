package sys.storage.raftcluster.operator.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RestoreSpec;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.Ownership;

/**
 * Tells which state a restore has reached, in the condition {@code Restored} and in an event. The
 * restore pod is deleted only after that.
 */
record RestoreReport(
    PodLifecycle pods,
    BackupWrites writes,
    BiConsumer<HasMetadata, ClusterEvent> events,
    InstantSource clock) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

  /**
   * Reads the result of the restore pod once the cluster exists. Idempotent.
   *
   * @return when to reconcile again; empty if there is nothing to wait for
   */
  Optional<Instant> work(RaftCluster cluster) {
    Optional<Condition> reported = ClusterCondition.RESTORED.in(cluster);
    if (!cluster.getSpec().restoreFrom().asked()) {
      if (reported.filter(it -> it.getStatus().equals("False")).isPresent()) {
        writes.withdraw(cluster, ClusterCondition.RESTORED); // The user has accepted the data.
      }
      return Optional.empty();
    }
    if (!ScheduledBackups.isCreated(cluster)) {
      return Optional.empty(); // The birth triggers a pass.
    }
    if (reported.isEmpty()) {
      Optional<Pod> pod =
          pods.own(cluster, BackupPods.nameFor(cluster)).filter(it -> Ownership.isOf(cluster, it));
      Optional<Finding> finding =
          pod.isPresent() ? ofPod(cluster, pod.get()) : Optional.of(withoutPod(cluster));

      if (finding.isEmpty()) {
        return Optional.of(clock.instant().plus(LOOK_AGAIN));
      }
      events.accept(cluster, finding.get().asEvent(finding.get().reason()));
      writes.report(cluster, ClusterCondition.RESTORED, finding.get());
    }
    pods.remove(cluster, BackupPods.nameFor(cluster));
    return Optional.empty();
  }

  private Optional<Finding> ofPod(RaftCluster cluster, Pod pod) {
    return switch (pods.judge(pod, PodLimits.BACKUP)) {
      case PodOutcome.Done(String words, Instant _) -> Optional.of(finding(cluster, words));
      case PodOutcome.GivenUp it -> Optional.of(unknown(it.why()));
      // The member may be ready before the kubelet reports the end of the container.
      case PodOutcome.Working _, PodOutcome.Blocked _ -> Optional.empty();
    };
  }

  private Finding withoutPod(RaftCluster cluster) {
    ObjectMeta own = cluster.getMetadata();
    List<String> former =
        writes
            .client()
            .persistentVolumeClaims()
            .inNamespace(own.getNamespace())
            .withLabel(Labels.CLUSTER, own.getName())
            .list()
            .getItems()
            .stream()
            .map(PersistentVolumeClaim::getMetadata)
            .filter(claim -> claim.getCreationTimestamp().compareTo(own.getCreationTimestamp()) < 0)
            .map(ObjectMeta::getName)
            .sorted()
            .toList();
    return former.isEmpty()
        ? unknown("there is no restore pod")
        : Finding.no(
            BackupReason.RESTORE_IGNORED,
            "nothing was restored, because the cluster found data on the claims %s. To restore, delete the RaftCluster and those claims, and then create it again"
                .formatted(String.join(", ", former)));
  }

  private static Finding finding(RaftCluster cluster, String words) {
    JsonNode result;
    try {
      result = JSON.readTree(words);
    } catch (JsonProcessingException e) {
      return unknown("the restore pod reported no result: " + words);
    }
    if (!result.path("clusterId").asText().equals(ScheduledBackups.clusterId(cluster))) {
      return unknown("the restore pod reported no result for this cluster ID: " + words);
    }
    RestoreSpec wanted = cluster.getSpec().restoreFrom();
    String text =
        "restored "
            + field(result, "backup").orElse(wanted.describe())
            + field(result, "etcdRevision").map(it -> " to etcd revision " + it).orElse("")
            + field(result, "time").map(it -> ", the state of " + it).orElse("")
            + result
                .path("notes")
                .valueStream()
                .map(it -> "; " + it.asText())
                .collect(Collectors.joining());
    return field(result, "warning")
        .map(warning -> Finding.no(BackupReason.RESTORE_UNCONFIRMED, text + "; " + warning))
        .orElseGet(() -> Finding.yes(BackupReason.RESTORED, text));
  }

  private static Optional<String> field(JsonNode result, String name) {
    return Optional.of(result.path(name).asText("")).filter(it -> !it.isEmpty());
  }

  private static Finding unknown(String why) {
    return Finding.no(
        BackupReason.RESTORE_UNCONFIRMED, "the state that the restore reached is unknown: " + why);
  }
}
