package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;

/** Adds the volume and the variable that a pod needs when its member uses TLS. */
public final class TlsMount {

  /** The variable that tells the member where the TLS files are. */
  static final String VARIABLE = "RAFT_TLS_DIR";

  private static final String VOLUME = "tls";
  private static final String DIRECTORY = "/etc/raft-node/tls";

  private TlsMount() {}

  /** Whether a pod, or the template of one, mounts the members' Secret. */
  public static boolean isIn(PodSpec pod, Names names) {
    return pod.getVolumes().stream()
        .anyMatch(volume ->
            volume.getSecret() != null
                && names.tlsSecret().equals(volume.getSecret().getSecretName()));
  }

  /**
   * Mounts the members' Secret in the pod. The volume is not marked optional, because a member
   * would start in plain text if the Secret were missing.
   */
  static PodSpec addTo(PodSpec pod, Names names) {
    return new PodSpecBuilder(pod)
        .withContainers(addTo(pod.getContainers().getFirst()))
        .addNewVolume()
        .withName(VOLUME)
        .withNewSecret()
        .withSecretName(names.tlsSecret())
        .endSecret()
        .endVolume()
        .build();
  }

  private static Container addTo(Container node) {
    return new ContainerBuilder(node)
        .addToEnv(new EnvVarBuilder().withName(VARIABLE).withValue(DIRECTORY).build())
        .addNewVolumeMount()
        .withName(VOLUME)
        .withMountPath(DIRECTORY)
        .withReadOnly(true)
        .endVolumeMount()
        .build();
  }
}
