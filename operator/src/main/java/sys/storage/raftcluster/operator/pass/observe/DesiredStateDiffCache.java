package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.ClaimTemplates;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.MemoryGuard;

/**
 * Remembers which objects were found to be as desired. The comparison is the most expensive part of
 * a pass. A difference is not remembered, because it may be due to a cached StatefulSet, which
 * lacks the managed fields that tell which pod template to keep.
 */
public final class DesiredStateDiffCache {

  /** The versions of all inputs of the last comparison that found no difference. */
  private final Map<Key, String> matched = new ConcurrentHashMap<>();

  private record Key(String cluster, ManagedObject piece) {}

  /**
   * Returns the difference. Compares again only if the version of an input has changed.
   *
   * @param set the StatefulSet, an input because the desired state of other objects partly depends
   *     on it
   * @param certified whether new pods get a certificate
   */
  Optional<String> difference(
      RaftCluster cluster,
      ManagedObject piece,
      HasMetadata found,
      Optional<? extends HasMetadata> set,
      boolean certified,
      Supplier<Optional<String>> compare) {
    String versions =
        "%d %d %s %s %s %s %s"
            .formatted(
                cluster.getMetadata().getGeneration(),
                MemoryGuard.recordedData(cluster),
                ClaimTemplates.inputs(cluster),
                Labels.servingMember(cluster),
                found.getMetadata().getResourceVersion(),
                set.map(it -> it.getMetadata().getResourceVersion()).orElse(""),
                certified);
    var key = new Key(cluster.getMetadata().getUid(), piece);
    if (versions.equals(matched.get(key))) {
      return Optional.empty();
    }
    Optional<String> difference = compare.get();
    if (difference.isEmpty()) {
      matched.put(key, versions);
    }
    return difference;
  }

  /** Forgets a cluster that is gone. */
  void forget(String cluster) {
    matched.keySet().removeIf(key -> key.cluster.equals(cluster));
  }
}
