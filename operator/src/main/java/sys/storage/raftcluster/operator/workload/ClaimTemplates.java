package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * Builds the StatefulSet's claim templates. These templates are immutable, so existing ones are
 * kept and the operator updates each claim directly. The StatefulSet is recreated only for a new
 * storage class, which is allowed as long as no volume exists.
 */
public final class ClaimTemplates {

  private ClaimTemplates() {}

  static List<PersistentVolumeClaim> of(RaftCluster cluster, Optional<StatefulSet> existing) {
    return existing
        .map(set -> set.getSpec().getVolumeClaimTemplates())
        .filter(templates -> !templates.isEmpty())
        .filter(
            templates ->
                storageClass(templates.getFirst()).equals(cluster.getSpec().storageClassName()))
        .orElseGet(() -> List.of(first(cluster)));
  }

  /**
   * Whether an unbound claim was created from an earlier template with another storage class.
   * Deleting such a claim loses no data.
   */
  public static boolean isOutdated(
      RaftCluster cluster, Optional<StatefulSet> set, PersistentVolumeClaim claim) {
    if (!isPending(claim)) {
      return false;
    }
    String wanted = cluster.getSpec().storageClassName();
    return wanted.isEmpty()
        // The spec names no class, but the API server has put the default class into the claim, so
        // the two cannot be compared. Check instead whether the claim is older than the
        // StatefulSet.
        ? set.map(found -> found.getMetadata().getCreationTimestamp())
            .filter(made -> claim.getMetadata().getCreationTimestamp().compareTo(made) < 0)
            .isPresent()
        : !wanted.equals(storageClass(claim));
  }

  private static boolean isPending(PersistentVolumeClaim claim) {
    return claim.getStatus() != null
        && "Pending".equals(claim.getStatus().getPhase())
        && orEmpty(claim.getSpec().getVolumeName()).isEmpty();
  }

  private static String storageClass(PersistentVolumeClaim claim) {
    return orEmpty(claim.getSpec().getStorageClassName());
  }

  private static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }

  private static PersistentVolumeClaim first(RaftCluster cluster) {
    RaftClusterSpec spec = cluster.getSpec();
    var labels = new LinkedHashMap<>(ClaimMetadata.inherited(spec.labels()));
    labels.putAll(Labels.ofClaim(cluster.getMetadata().getName()));
    return new PersistentVolumeClaimBuilder()
        .withApiVersion("v1")
        .withKind("PersistentVolumeClaim")
        .withNewMetadata()
        .withName(PodTemplates.DATA)
        .withLabels(labels)
        .withAnnotations(ClaimMetadata.templateAnnotations(spec))
        .endMetadata()
        .withSpec(wanted(cluster))
        .build();
  }

  /** The desired spec of a new claim. */
  static PersistentVolumeClaimSpec wanted(RaftCluster cluster) {
    RaftClusterSpec spec = cluster.getSpec();
    var claim =
        new PersistentVolumeClaimSpecBuilder()
            .withAccessModes("ReadWriteOnce")
            .withVolumeMode("Filesystem")
            .withNewResources()
            .addToRequests("storage", Quantity.parse(spec.storageSize()))
            .endResources()
            .build();
    if (!spec.storageClassName().isEmpty()) {
      claim.setStorageClassName(spec.storageClassName());
    }
    return claim;
  }
}
