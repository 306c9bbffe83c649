package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * The ID that tells a cluster's files from those of a copy of its volumes. It is the UID of the
 * first RaftCluster on these volumes, so that a reinstalled one continues the archive.
 *
 * <p>Claims and RaftClusters carry it as {@code OWNER@UID}, with their own UID. A copy has the
 * annotation too, but another UID, and so begins its own files.
 */
public final class BackupOwner {

  public static final String ANNOTATION = RaftCluster.GROUP + "/backup-owner";

  private BackupOwner() {}

  static String of(RaftCluster cluster) {
    return recorded(cluster).orElse(cluster.getMetadata().getUid());
  }

  private static Optional<String> recorded(HasMetadata object) {
    String suffix = "@" + object.getMetadata().getUid();
    return Optional.ofNullable(object.getMetadata().getAnnotations().get(ANNOTATION))
        .filter(it -> it.endsWith(suffix))
        .map(it -> it.substring(0, it.length() - suffix.length()));
  }

  /** Returns the annotation that a claim must have. */
  static String forClaim(RaftCluster cluster, PersistentVolumeClaim claim) {
    return recorded(claim).orElse(of(cluster)) + "@" + claim.getMetadata().getUid();
  }

  /** Returns the annotation that the cluster lacks, if it runs on the claims of a predecessor. */
  public static Optional<String> missing(KubernetesClient client, RaftCluster cluster) {
    ObjectMeta own = cluster.getMetadata();
    if (recorded(cluster).isPresent()) {
      return Optional.empty();
    }
    return client
        .persistentVolumeClaims()
        .inNamespace(own.getNamespace())
        .withLabel(Labels.CLUSTER, own.getName())
        .list()
        .getItems()
        .stream()
        .sorted(Comparator.comparing(it -> it.getMetadata().getCreationTimestamp()))
        .flatMap(it -> recorded(it).stream())
        .filter(owner -> !owner.equals(own.getUid()))
        .findFirst()
        .map(owner -> owner + "@" + own.getUid());
  }

  /** Returns the cluster as it is once it has that annotation. */
  public static RaftCluster inherit(KubernetesClient client, RaftCluster cluster) {
    return missing(client, cluster)
        .map(value -> {
          RaftCluster copy = cluster.copy();
          copy.getMetadata().getAnnotations().put(ANNOTATION, value);
          return copy;
        })
        .orElse(cluster);
  }
}
