package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * Builds the StatefulSet of the read replicas. Their pods are like the voters' pods, except that
 * they can be replaced at any time. Each volume is therefore created and deleted with its pod, and
 * Kubernetes, not the operator, performs the rolling updates.
 */
final class ReadReplicaSets {

  private static final String VARIABLE = "RAFT_READ_REPLICA";

  private ReadReplicaSets() {}

  /**
   * Builds the StatefulSet.
   *
   * @param voters the voters' current pod template, so that an operator update restarts neither
   *     voters nor read replicas
   */
  static StatefulSet build(
      RaftCluster cluster,
      Names names,
      ObjectMeta metadata,
      PodTemplateSpec voters,
      PersistentVolumeClaimSpec claim) {
    // A hibernating cluster has no leader to follow.
    int replicas = cluster.getSpec().replicas() == 0 ? 0 : cluster.getSpec().readReplicas();
    return new StatefulSetBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withReplicas(replicas)
        // The voters resolve a read replica through the same Service as they resolve each other.
        .withServiceName(names.peerService())
        .withPodManagementPolicy("Parallel")
        .withNewUpdateStrategy()
        .withType("RollingUpdate")
        .endUpdateStrategy()
        .withNewSelector()
        .withMatchLabels(Labels.readReplicas(names))
        .endSelector()
        .withTemplate(template(cluster, names, voters, claim))
        .endSpec()
        .build();
  }

  private static PodTemplateSpec template(
      RaftCluster cluster, Names names, PodTemplateSpec voters, PersistentVolumeClaimSpec claim) {
    var labels = new LinkedHashMap<>(voters.getMetadata().getLabels());
    labels.putAll(Labels.readReplicas(names));
    List<Container> containers =
        voters.getSpec().getContainers().stream()
            .map(container ->
                container.getName().equals(Names.CONTAINER) ? node(container) : container)
            .toList();
    var volumes = new ArrayList<>(voters.getSpec().getVolumes());
    volumes.add(data(claim));
    Affinity affinity = cluster.getSpec().affinity();
    return new PodTemplateSpecBuilder(voters)
        .editMetadata()
        .withLabels(labels)
        .endMetadata()
        .editSpec()
        .withContainers(containers)
        .withVolumes(volumes)
        // Anti-affinity works both ways, so with the voters' default a replica would repel voters.
        .withAffinity(affinity.equals(new Affinity()) ? null : affinity)
        .withTopologySpreadConstraints(
            Stream.of(VoterAffinity.ZONE, VoterAffinity.HOST)
                .map(key -> spread(names, key))
                .toList())
        .endSpec()
        .build();
  }

  private static Container node(Container container) {
    return new ContainerBuilder(container)
        .addToEnv(new EnvVarBuilder().withName(VARIABLE).withValue("true").build())
        .build();
  }

  private static Volume data(PersistentVolumeClaimSpec claim) {
    return new VolumeBuilder()
        .withName(PodTemplates.DATA)
        .withNewEphemeral()
        .withNewVolumeClaimTemplate()
        .withSpec(claim)
        .endVolumeClaimTemplate()
        .endEphemeral()
        .build();
  }

  /** Spreads the replicas where capacity allows, because reading clients may run anywhere. */
  private static TopologySpreadConstraint spread(Names names, String key) {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(1)
        .withTopologyKey(key)
        .withWhenUnsatisfiable("ScheduleAnyway")
        .withNewLabelSelector()
        .withMatchLabels(Labels.readReplicas(names))
        .endLabelSelector()
        .build();
  }
}
