package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.operator.workload.MemoryReduction;

/**
 * How far Kubernetes has carried out what the operator wrote.
 *
 * @param templatePending whether a StatefulSet has a spec that its controller has not seen. No pod
 *     counts as outdated until then, although it may be
 * @param capacities the real size of each claim's volume in bytes, by the claim's name
 * @param memory the spec's update, if it may leave the members less memory
 * @param misrouted the pods whose serving label is missing or wrong
 * @param readyImages the images of the voters that are ready
 * @param ofSpecImage the pods that run {@code spec.image}
 */
public record ObservedRollout(
    boolean templatePending,
    Map<String, Long> capacities,
    Optional<MemoryReduction> memory,
    Set<String> misrouted,
    Set<String> readyImages,
    Set<String> ofSpecImage) {
  /** Kubernetes has nothing left to do. */
  public static final ObservedRollout COMPLETE =
      new ObservedRollout(false, Map.of(), Optional.empty(), Set.of(), Set.of(), Set.of());

  public ObservedRollout {
    capacities = Map.copyOf(capacities);
    misrouted = Set.copyOf(misrouted);
    readyImages = Set.copyOf(readyImages);
    ofSpecImage = Set.copyOf(ofSpecImage);
  }

  static ObservedRollout of(
      Collection<HasMetadata> objects,
      Collection<PersistentVolumeClaim> claims,
      Optional<MemoryReduction> memory,
      Set<String> misrouted,
      Set<String> readyImages,
      Set<String> ofSpecImage) {
    var capacities = new HashMap<String, Long>();
    for (PersistentVolumeClaim claim : claims) {
      Optional.ofNullable(claim.getStatus())
          .map(status -> status.getCapacity().get("storage"))
          .map(size -> size.getNumericalAmount().longValue())
          .ifPresent(bytes -> capacities.put(claim.getMetadata().getName(), bytes));
    }
    return new ObservedRollout(
        objects.stream()
            .anyMatch(it -> it instanceof StatefulSet set && !KubernetesObjects.isObserved(set)),
        capacities,
        memory,
        misrouted,
        readyImages,
        ofSpecImage);
  }
}
