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
import sys.storage.raftcluster.api.RaftClusterStatus;

/**
 * Builds the StatefulSet's claim templates. These templates are immutable, so existing ones are
 * kept and the operator updates each claim directly. The StatefulSet is recreated only for a new
 * storage class or a move of storage. A cluster that has data needs a {@link VolumeApproval} for
 * that, so that a typing error reaches no new member and no read replica.
 */
public final class ClaimTemplates {

  private ClaimTemplates() {}

  static List<PersistentVolumeClaim> of(RaftCluster cluster, Optional<StatefulSet> existing) {
    return existing
        .map(set -> set.getSpec().getVolumeClaimTemplates())
        .filter(templates -> !templates.isEmpty())
        .filter(templates -> isKept(cluster, VolumeRequest.of(templates.getFirst())))
        .orElseGet(() -> List.of(first(cluster)));
  }

  /** Whether the StatefulSet keeps the template that it has. */
  public static boolean isKept(RaftCluster cluster, VolumeRequest template) {
    if (isApproved(cluster)) {
      return template.equals(VolumeRequest.of(cluster.getSpec()));
    }
    return hasData(cluster) || template.storageClass().equals(cluster.getSpec().storageClassName());
  }

  /** Everything besides the spec and the StatefulSet on which the templates depend. */
  public static String inputs(RaftCluster cluster) {
    return "%s %s %s".formatted(isApproved(cluster), hasData(cluster), readReplicaSize(cluster));
  }

  private static boolean isApproved(RaftCluster cluster) {
    return VolumeApproval.of(cluster)
        .filter(approval -> approval.request().equals(VolumeRequest.of(cluster.getSpec())))
        .isPresent();
  }

  private static boolean hasData(RaftCluster cluster) {
    return cluster.getStatus() != null && cluster.getStatus().configurationIndex() > 0;
  }

  /** The claim of a read replica, which waits for the same approval as those of the voters. */
  static PersistentVolumeClaimSpec ofReadReplica(
      RaftCluster cluster, Optional<StatefulSet> voters) {
    return new PersistentVolumeClaimSpecBuilder(wanted(cluster))
        .withStorageClassName(of(cluster, voters).getFirst().getSpec().getStorageClassName())
        .editResources()
        .addToRequests("storage", readReplicaSize(cluster))
        .endResources()
        .build();
  }

  private static Quantity readReplicaSize(RaftCluster cluster) {
    Quantity wanted = Quantity.parse(cluster.getSpec().storageSize());
    return Optional.ofNullable(cluster.getStatus())
        .filter(_ -> cluster.getSpec().replaceVolumes() && !isApproved(cluster))
        .map(RaftClusterStatus::storageSize)
        .filter(current -> !current.isEmpty())
        .map(Quantity::parse)
        .filter(current -> current.compareTo(wanted) > 0)
        .orElse(wanted);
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
    String wanted = storageClass(of(cluster, set).getFirst());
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
