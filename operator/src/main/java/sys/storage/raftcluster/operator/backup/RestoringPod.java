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
 * Lets a pod bring a backup to the first node of a new cluster. The node alone knows how far that
 * is, and takes nothing once it has data: whoever ends anywhere, the next pass goes on.
 */
public final class RestoringPod {

  private final KubernetesClient client;
  private final Pods pods;

  public RestoringPod(KubernetesClient client) {
    this.client = client;
    this.pods = new Pods(client);
  }

  private record Source(DestinationSpec destination, String name) {}

  /**
   * Sees to the pod; repeatable.
   *
   * @param node that was found blank: a pod for another disk is replaced
   * @param clusterId of the cluster that it is to found
   * @return what keeps the backup from being restored, as far as is known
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
   * @param wanted whether it brings that backup to that disk
   */
  private Optional<String> look(Pod pod, boolean wanted) {
    return switch (PodProgress.of(pod)) {
      case PodProgress.Trying(var trouble, int _) when wanted -> trouble;
      case PodProgress.Lost(String why) -> {
        pods.delete(pod);
        yield Optional.of(why);
      }
      // The node is blank: what a pod has done was for another disk, or its node has lost it.
      case PodProgress.Done _, PodProgress.Trying _ -> {
        pods.delete(pod);
        yield Optional.empty();
      }
    };
  }

  /** The next operator lets the pod of the one before go on. */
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
