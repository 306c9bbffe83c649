package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * Builds the members' StatefulSet. It uses {@code Parallel} because a member must be able to start
 * while another cannot. It uses {@code OnDelete} because the operator restarts each pod itself,
 * when Raft can spare that member.
 */
final class StatefulSets {

  private StatefulSets() {}

  static StatefulSet build(
      RaftCluster cluster,
      Names names,
      ObjectMeta metadata,
      int replicas,
      Optional<StatefulSet> existing,
      MemoryGuard.Choice rolled) {
    return new StatefulSetBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withReplicas(replicas)
        .withServiceName(names.peerService())
        .withPodManagementPolicy("Parallel")
        .withNewUpdateStrategy()
        .withType("OnDelete")
        .endUpdateStrategy()
        .withRevisionHistoryLimit(10)
        .withMinReadySeconds(0)
        .withNewOrdinals(0)
        // Claims belong to the RaftCluster, so deleting the StatefulSet must not delete any disk.
        .withNewPersistentVolumeClaimRetentionPolicy()
        .withWhenDeleted("Retain")
        .withWhenScaled("Retain")
        .endPersistentVolumeClaimRetentionPolicy()
        .withNewSelector()
        .withMatchLabels(Labels.selector(names.cluster()))
        .endSelector()
        .withTemplate(rolled.template())
        .withVolumeClaimTemplates(
            // Other claim templates need a new StatefulSet, which would lose the kept pod template.
            rolled.refusesUpdate()
                ? existing.orElseThrow().getSpec().getVolumeClaimTemplates()
                : ClaimTemplates.of(cluster, existing))
        .endSpec()
        .build();
  }
}
