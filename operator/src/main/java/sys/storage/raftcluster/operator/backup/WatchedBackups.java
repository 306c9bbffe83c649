package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.process.watch.Pages;
import sys.storage.raftcluster.operator.process.watch.Trimming;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.process.watch.Watched;

/** The cache of RaftBackups. Finished ones pile up, so they get only a share of the heap. */
public final class WatchedBackups {

  /** Replaces the annotations of a cached backup that needs no further pass. */
  private static final Map<String, String> FINISHED = Map.of("storage.sys/needs no pass", "");

  /** An annotation that is {@code true} while the API server refuses to delete the backup's pod. */
  static final String POD_LEFT = "storage.sys/pod-left";

  private static final int BYTES_OF_A_BACKUP = 3_000;
  private static final int HEAP_PART = 8;

  private WatchedBackups() {}

  public static Watched<RaftBackup> create() {
    return create(
        (int)
            Math.min(
                Runtime.getRuntime().maxMemory() / HEAP_PART / BYTES_OF_A_BACKUP,
                Integer.MAX_VALUE));
  }

  static Watched<RaftBackup> create(int mostFinished) {
    return new Watched<>(
        WatchedBackups::trim, WatchedBackups::clusterOf, WatchedBackups::isFinished, mostFinished);
  }

  /** Returns the cluster that a backup names, even if its spec cannot be read. */
  static String clusterOf(RaftBackup backup) {
    return backup.getSpec() == null ? "" : backup.getSpec().cluster();
  }

  /** Whether a cached backup has ended, and has its result in both its status and its record. */
  public static boolean isFinished(RaftBackup backup) {
    return FINISHED.equals(backup.getMetadata().getAnnotations());
  }

  static boolean hasLeftItsPod(RaftBackup backup) {
    return Boolean.parseBoolean(backup.getMetadata().getAnnotations().get(POD_LEFT));
  }

  private static void trim(RaftBackup backup) {
    Trimming.trim(backup);
    RaftBackupStatus status = backup.progress();
    if (Unreadable.why(backup).isEmpty()
        && status.ended()
        && !hasLeftItsPod(backup)
        && status.observedGeneration() == backup.getMetadata().getGeneration()
        && BackupRecord.read(backup).equals(Optional.of(status))) {
      backup.getMetadata().setAnnotations(FINISHED);
    }
  }

  /** Returns the backups that name a cluster, from the API server if the cache lacks some. */
  static Stream<RaftBackup> of(
      HasMetadata neighbour, String cluster, Cached<RaftBackup> cache, KubernetesClient client) {
    String namespace = neighbour.getMetadata().getNamespace();
    if (cache.isComplete(namespace)) {
      return cache.ofCluster(namespace, cluster);
    }
    return Pages.of(client.resources(RaftBackup.class).inNamespace(namespace))
        .filter(it -> clusterOf(it).equals(cluster))
        .map(it -> {
          trim(it);
          return it;
        });
  }
}
