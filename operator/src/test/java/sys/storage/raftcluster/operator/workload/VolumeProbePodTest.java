package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.harness.model.StoredResource;
import sys.storage.raftcluster.api.RaftClusterSpec;

class VolumeProbePodTest {

  @Test
  void theProbeFitsBesideOneMemberOnEachKubernetesNode() {
    var members = Map.of("matchLabels", Map.of("team", "shop"));
    var rule = Map.of("topologyKey", VoterAffinity.HOST, "labelSelector", members);
    var apart = Map.of("requiredDuringSchedulingIgnoredDuringExecution", List.of(rule));
    RaftClusterSpec spec =
        Specs.edited(
            Specs.replicas(3),
            Map.of(
                "podLabels", Map.of("team", "shop"),
                "tolerations", List.of(Map.of("key", "storage")),
                "topologySpreadConstraints", List.of(rule),
                "affinity", Map.of("podAntiAffinity", apart)));

    Pod probe = VolumeProbePod.build(new StoredResource(spec).read());

    assertThat(probe.getMetadata().getLabels()).doesNotContainKeys(Labels.CLUSTER, "team");
    assertThat(probe.getSpec().getTopologySpreadConstraints()).isEmpty();
    assertThat(probe.getSpec().getAffinity()).isNull();
    assertThat(probe.getSpec().getTolerations()).isEqualTo(spec.tolerations());
  }
}
