package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.Map;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * Builds the pod that proves that the spec's storage class provides a volume. A claim alone would
 * prove nothing for a class that waits for its first consumer. The volume is ephemeral, so
 * Kubernetes deletes it with the pod, and the operator needs no permission to create claims.
 *
 * <p>The pod has neither the members' selector label nor their rules between pods, so it can run
 * when every Kubernetes node already has its one member.
 */
public final class VolumeProbePod {

  private VolumeProbePod() {}

  /** The name contains a hash of the cluster's UID, so that no other pod has it. */
  public static String name(RaftCluster cluster) {
    return "%s-probe-%08x"
        .formatted(cluster.getMetadata().getName(), cluster.getMetadata().getUid().hashCode());
  }

  /** The name that Kubernetes gives the pod's claim. */
  public static String claim(RaftCluster cluster) {
    return name(cluster) + "-" + PodTemplates.DATA;
  }

  /** Whether the pod was built from the current spec. */
  public static boolean isCurrent(RaftCluster cluster, Pod pod) {
    return generation(cluster)
        .equals(pod.getMetadata().getAnnotations().get(DesiredObjects.GENERATION));
  }

  public static Pod build(RaftCluster cluster) {
    RaftClusterSpec spec = cluster.getSpec();
    return new PodBuilder()
        .withNewMetadata()
        .withName(name(cluster))
        .withNamespace(cluster.getMetadata().getNamespace())
        .withLabels(BackupPodLabels.of(spec, Map.of()))
        .withAnnotations(PodTemplates.annotations(spec))
        .addToAnnotations(DesiredObjects.GENERATION, generation(cluster))
        .addNewOwnerReference()
        .withApiVersion(cluster.getApiVersion())
        .withKind(cluster.getKind())
        .withName(cluster.getMetadata().getName())
        .withUid(cluster.getMetadata().getUid())
        .withController(true)
        .endOwnerReference()
        .endMetadata()
        .withSpec(
            BackupPodTemplate.besideMembers(spec)
                .withRestartPolicy("Never")
                .withContainers(container(spec))
                .withVolumes(volume(cluster))
                .build())
        .build();
  }

  /** The container starts only once the volume is mounted, so it has nothing left to check. */
  private static Container container(RaftClusterSpec spec) {
    return new ContainerBuilder()
        .withName(Names.CONTAINER)
        .withImage(spec.image())
        .withImagePullPolicy(PullPolicy.of(spec.image()))
        .withArgs("--version")
        .withResources(BackupPodNeeds.ofCarrier(spec).resources())
        .withSecurityContext(PodTemplates.containerSecurity(spec))
        .addNewVolumeMount()
        .withName(PodTemplates.DATA)
        .withMountPath("/data")
        .endVolumeMount()
        .build();
  }

  private static Volume volume(RaftCluster cluster) {
    return new VolumeBuilder()
        .withName(PodTemplates.DATA)
        .withNewEphemeral()
        .withNewVolumeClaimTemplate()
        // An admission policy or a provisioner may depend on the user's labels and annotations.
        .withNewMetadata()
        .withLabels(BackupPodLabels.of(cluster.getSpec(), Map.of()))
        .withAnnotations(cluster.getSpec().annotations())
        .endMetadata()
        .withSpec(ClaimTemplates.wanted(cluster))
        .endVolumeClaimTemplate()
        .endEphemeral()
        .build();
  }

  private static String generation(RaftCluster cluster) {
    return String.valueOf(cluster.getMetadata().getGeneration());
  }
}
