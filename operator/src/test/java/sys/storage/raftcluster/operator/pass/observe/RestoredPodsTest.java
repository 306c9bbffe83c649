package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;

class RestoredPodsTest {

  private static Pod pod(String namespace, String peerHost) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("demo-0")
        .withNamespace(namespace)
        .endMetadata()
        .withNewSpec()
        .addNewContainer()
        .withName("raft-node")
        .addNewEnv()
        .withName("RAFT_PEER_HOST")
        .withValue(peerHost)
        .endEnv()
        .endContainer()
        .endSpec()
        .build();
  }

  @Test
  void aPodThatLooksForItsPeersInAnotherNamespaceIsNoticed() {
    assertThat(RestoredPods.problem(pod("staging", "{name}.demo-peers.default.svc")))
        .hasValueSatisfying(problem -> {
          assertThat(problem.kind()).isEqualTo(PodProblem.Kind.MADE_ELSEWHERE);
          assertThat(problem.text()).contains("demo-0", "namespace default");
        });
  }

  @Test
  void aPodOfThisNamespaceIsRight() {
    assertThat(RestoredPods.problem(pod("default", "{name}.demo-peers.default.svc"))).isEmpty();
    assertThat(RestoredPods.problem(pod("staging", "{name}.demo-peers.$(RAFT_PLACE).svc")))
        .isEmpty();
  }
}
