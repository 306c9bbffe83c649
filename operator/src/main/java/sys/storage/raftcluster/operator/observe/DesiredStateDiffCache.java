package sys.storage.raftcluster.operator.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.AuthSupport;
import sys.storage.raftcluster.operator.workload.ClaimTemplates;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.MemoryGuard;

/**
 * Caches the last comparison of each object with its desired state. The comparison is the most
 * expensive part of a reconcile pass, and for an idle cluster the operator would otherwise repeat
 * it every two seconds with the same result.
 */
public final class DesiredStateDiffCache {

  private final Map<Key, Result> last = new ConcurrentHashMap<>();

  private record Key(String cluster, ManagedObject piece) {}

  /**
   * A cached comparison.
   *
   * @param versions the versions of all inputs of the comparison
   * @param difference empty when there was no difference
   */
  private record Result(String versions, Optional<String> difference) {}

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
        "%d %d %s %s %s %s %s %s"
            .formatted(
                cluster.getMetadata().getGeneration(),
                MemoryGuard.recordedData(cluster),
                AuthSupport.isLacking(cluster),
                ClaimTemplates.inputs(cluster),
                Labels.servingMember(cluster),
                found.getMetadata().getResourceVersion(),
                set.map(it -> it.getMetadata().getResourceVersion()).orElse(""),
                certified);
    var key = new Key(cluster.getMetadata().getUid(), piece);
    Result known = last.get(key);
    if (known == null || !known.versions.equals(versions)) {
      known = new Result(versions, compare.get());
      last.put(key, known);
    }
    return known.difference;
  }

  /** Forgets a cluster that is gone. */
  void forget(String cluster) {
    last.keySet().removeIf(key -> key.cluster.equals(cluster));
  }
}
