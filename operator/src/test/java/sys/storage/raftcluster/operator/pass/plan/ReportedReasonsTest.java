package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.report.ReportInputs;
import sys.storage.raftcluster.operator.pass.report.StatusReport;

/** What a person is asked to do first comes with what Kubernetes knows about it. */
class ReportedReasonsTest {

  private static String message(String type, Scene scene) {
    var cluster = new RaftCluster();
    cluster.setSpec(Specs.replicas(scene.desired().replicas()));
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setGeneration(1L);
    var inputs =
        new ReportInputs(
            cluster,
            scene.desired(),
            scene.observation(),
            scene.plan(),
            new Outcome.Pending(),
            new UUID(1, 1),
            Scene.NOW);
    return StatusReport.of(inputs).conditions().stream()
        .filter(condition -> condition.getType().equals(type))
        .findFirst()
        .orElseThrow()
        .getMessage();
  }

  @Test
  void aRefusedReplacementNamesWhyTheOtherMemberIsDown() {
    var request = "demo-2/" + member(2).incarnation() + "/claim-uid-2";
    assertThat(
            message("Degraded", new Scene().replaces(request).broken(1, false).notHeard(member(1))))
        .startsWith("the disk of demo-2 is needed while demo-1 is unhealthy")
        .endsWith("; no such image");
  }

  @Test
  void aClusterWhoseVotersAllTakePartSaysWhatElseIsWrong() {
    assertThat(message("Ready", new Scene().outdatedAndFailedBefore(1)))
        .isEqualTo("3 of 3 voters are active, demo-0 is the leader; it ended with 3");
  }
}
