package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RestoreSpec;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Runs a pod that sends a backup to the first member of a new cluster. The operator, the pod or the
 * member may stop at any point, and the next pass continues the restore. This is safe because the
 * progress is recorded only by the member, which accepts no backup once it has data.
 */
public final class RestorePodRunner {

  private final KubernetesClient client;
  private final BackupPodClient pods;

  public RestorePodRunner(KubernetesClient client) {
    this.client = client;
    this.pods = new BackupPodClient(client);
  }

  private record Source(DestinationSpec destination, String name) {}

  /**
   * Creates or replaces the restore pod as needed. Idempotent.
   *
   * @param node the member to restore into, which belongs to no cluster yet. Its ID also identifies
   *     its disk, and a restore pod that was created for another disk is replaced.
   * @param clusterId the ID of the cluster that the member will create
   * @return the problem that blocks the restore, if one is known
   */
  public Optional<String> work(
      RaftCluster cluster, MemberId node, UUID clusterId, long operatorEpoch) {
    RestoreSpec spec = cluster.getSpec().restoreFrom();
    Optional<Source> source = source(cluster, spec);
    if (source.isEmpty()) {
      return Optional.of(
          "there is no successful RaftBackup %s in namespace %s"
              .formatted(spec.backup(), cluster.getMetadata().getNamespace()));
    }
    Pod wanted =
        new BackupPods(cluster, source.get().destination())
            .toRestore(source.get().name(), node, clusterId, operatorEpoch);
    Optional<Pod> found =
        pods.find(wanted.getMetadata().getNamespace(), wanted.getMetadata().getName());
    if (found.isEmpty()) {
      pods.create(wanted);
      return Optional.empty();
    }
    return found.get().getMetadata().getDeletionTimestamp() == null
        ? look(found.get(), words(wanted).equals(words(found.get())))
        : Optional.empty();
  }

  /**
   * Checks an existing restore pod, and deletes the pod if it cannot complete the restore.
   *
   * @param wanted whether the pod sends the desired backup to the desired disk
   */
  private Optional<String> look(Pod pod, boolean wanted) {
    return switch (PodProgress.of(pod)) {
      case PodProgress.Trying(var trouble, int _) when wanted -> trouble;
      case PodProgress.Lost(String why) -> {
        pods.delete(pod);
        yield Optional.of(why);
      }
      // The member still has no data, and this pod will not provide it. Either the pod targets
      // another disk or backup, or it has finished and the member has lost the restored data.
      case PodProgress.Done _, PodProgress.Trying _ -> {
        pods.delete(pod);
        yield Optional.empty();
      }
    };
  }

  /** The pod's arguments without the epoch, so that a new operator keeps its predecessor's pod. */
  private static List<String> words(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getArgs().stream()
        .filter(word -> !word.startsWith(BackupPods.OPERATOR_EPOCH))
        .toList();
  }

  private Optional<Source> source(RaftCluster cluster, RestoreSpec wanted) {
    if (wanted.backup().isEmpty()) {
      return Optional.of(new Source(wanted.destination(), wanted.name()));
    }
    return Optional.ofNullable(
            client
                .resources(RaftBackup.class)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(wanted.backup())
                .get())
        .map(RaftBackup::progress)
        .filter(status -> status.phase() == BackupPhase.SUCCEEDED)
        .map(status -> new Source(status.destination(), status.name()));
  }
}
