package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Limits the drills that run side by side. Drills are not urgent, and the members need the CPU. A
 * drill that may be hanging gives up its slot, and goes on until its deadline. Thread-safe.
 */
final class DrillSlots {

  static final int MOST = 4;
  static final int MOST_PER_NAMESPACE = MOST - 1;

  /** How long a drill keeps its slot while its pod has not started. */
  private static final Duration TO_START = Duration.ofMinutes(2);

  /** How long a drill keeps its slot without a sign of progress. */
  private static final Duration TO_RUN = Duration.ofMinutes(10);

  /** How long the watch may take to show a new pod. */
  private static final Duration TO_APPEAR = Duration.ofSeconds(30);

  private final Cached<Pod> pods;
  private final Map<Drill, Instant> begun = new HashMap<>();

  private record Drill(String namespace, String pod) {}

  DrillSlots(Cached<Pod> pods) {
    this.pods = pods;
  }

  /** Reserves a slot for the cluster's drill, and returns whether there was one. */
  synchronized boolean take(RaftCluster cluster, Instant now) {
    begun.values().removeIf(time -> time.plus(TO_APPEAR).isBefore(now));
    var running = new HashSet<>(begun.keySet());
    pods.all()
        .filter(pod -> isDrill(pod) && holdsSlot(pod, now))
        .map(Pod::getMetadata)
        .forEach(it -> running.add(new Drill(it.getNamespace(), it.getName())));
    Drill own = of(cluster);
    running.remove(own);
    long neighbours = running.stream().filter(it -> it.namespace.equals(own.namespace)).count();
    if (running.size() >= MOST || neighbours >= MOST_PER_NAMESPACE) {
      return false;
    }
    begun.put(own, now);
    return true;
  }

  /** Frees the slot of a drill that has ended, or whose pod was refused. */
  synchronized void release(RaftCluster cluster) {
    begun.remove(of(cluster));
  }

  private static Drill of(RaftCluster cluster) {
    return new Drill(cluster.getMetadata().getNamespace(), BackupPods.drillNameFor(cluster));
  }

  /** A pod that only has the label does not count. */
  private static boolean isDrill(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .filter(owner -> owner.getKind().equals(HasMetadata.getKind(RaftCluster.class)))
        .anyMatch(owner -> pod.getMetadata().getName().equals(owner.getName() + "-drill"));
  }

  private static boolean holdsSlot(Pod pod, Instant now) {
    if (pod.isMarkedForDeletion() || Unreadable.why(pod).isPresent()) {
      return false;
    }
    Duration patience = PodProgress.runningSince(pod).isPresent() ? TO_RUN : TO_START;
    return PodProgress.isMoving(pod) || PodLifecycle.created(pod).plus(patience).isAfter(now);
  }
}
