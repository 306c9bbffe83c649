package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.RaftClusterStatus;

/** What the status says about the places of the voters. */
@Tag("long")
class FaultToleranceTest {

  private static final String TYPE = RaftClusterStatus.FAULT_TOLERANT;

  @Test
  void theConditionIsTrueExactlyIfEveryZoneMayFail() {
    for (int code = 0; code < 2048; code++) {
      int bits = code;
      int[] places = IntStream.range(0, 5).map(i -> ((bits >> (2 * i)) & 3) + 1).toArray();
      int active = code < 1024 ? 5 : 4;
      Scene scene = Plans.fiveToThree().wanted(5);
      boolean survives =
          IntStream.range(0, 3)
              .allMatch(zone ->
                  IntStream.of(places).limit(active).filter(node -> node % 3 != zone).count() >= 3);
      assertThat(new PlacedScene(active == 5 ? scene : scene.silentNode(4), places).condition(TYPE))
          .as("%d active of %s", active, Arrays.toString(places))
          .startsWith(survives ? "True SurvivesZoneLoss" : "False");
    }
  }

  @Test
  void bothHalvesOfAJointConfigurationMustSurvive() {
    Scene scene =
        Plans.fiveToThree().wanted(5).joint(new int[] {0, 1, 2}, new int[] {0, 1, 2, 3, 4});
    assertThat(new PlacedScene(scene, 1, 4, 2, 2, 3).condition(TYPE))
        .startsWith("False MajorityInOneZone");
  }

  @Test
  void aClusterOnOneNodeStaysReady() {
    var scene = new PlacedScene(new Scene(), 1, 1, 1).deleted(2).deleted(3).deleted(4);
    assertThat(scene.condition("Ready")).startsWith("True");
    assertThat(scene.condition("Degraded")).startsWith("False").contains(TYPE);
    assertThat(scene.condition(TYPE)).startsWith("False MajorityOnOneNode");
  }

  @Test
  void nodesWithoutLabelsPromiseNothingAboutZones() {
    var scene = new PlacedScene(new Scene(), 1, 2, 3);
    assertThat(scene.withoutZone(1).condition(TYPE)).startsWith("False");
    assertThat(scene.withoutZone(2, 3).condition(TYPE)).startsWith("True SurvivesNodeLoss");
  }

  @Test
  void eachMemberShowsItsNodeAndZone() {
    assertThat(new PlacedScene(new Scene(), 4, 2, 3).status().members())
        .extracting(member -> member.kubernetesNode() + " " + member.zone())
        .containsExactly("node-4 zone-1", "node-2 zone-2", "node-3 zone-3");
  }
}
