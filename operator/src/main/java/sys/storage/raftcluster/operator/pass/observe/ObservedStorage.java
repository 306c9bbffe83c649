package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * What a move of storage needs to know.
 *
 * @param template what the StatefulSet requests for new claims; empty without a StatefulSet
 * @param requests what each claim requests, by its UID
 */
public record ObservedStorage(
    Optional<VolumeRequest> template,
    Map<String, VolumeRequest> requests,
    Optional<ObservedProbe> probe) {

  public static final ObservedStorage UNKNOWN =
      new ObservedStorage(Optional.empty(), Map.of(), Optional.empty());

  public ObservedStorage {
    requests = Map.copyOf(requests);
  }

  public static ObservedStorage of(
      Optional<StatefulSet> set,
      Collection<PersistentVolumeClaim> claims,
      Optional<ObservedProbe> probe) {
    var requests = new HashMap<String, VolumeRequest>();
    claims.forEach(claim -> requests.put(claim.getMetadata().getUid(), VolumeRequest.of(claim)));
    return new ObservedStorage(
        set.flatMap(found -> found.getSpec().getVolumeClaimTemplates().stream().findFirst())
            .map(VolumeRequest::of),
        requests,
        probe);
  }

  /** Returns what the claim requests; empty if the claim has no volume, and so holds no data. */
  public Optional<VolumeRequest> requestOf(ObservedClaim claim) {
    return Optional.ofNullable(requests.get(claim.uid())).filter(_ -> claim.bound());
  }
}
