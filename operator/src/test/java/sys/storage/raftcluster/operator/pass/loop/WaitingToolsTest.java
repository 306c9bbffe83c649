package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.model.ToolVerdict.CURRENT;
import static sys.storage.raftcluster.operator.model.ToolVerdict.FAILED;
import static sys.storage.raftcluster.operator.model.ToolVerdict.IN_PROGRESS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.Release;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/** What Helm and Flux see. Each time that a wait succeeds, the cluster checks its members. */
@Tag("long")
class WaitingToolsTest {
  private final EditedCluster cluster;

  WaitingToolsTest(@TempDir Path volumes) throws IOException {
    cluster =
        new EditedCluster(
            volumes,
            TestOperator.types(),
            (client, nodes, clock) ->
                TestOperator.of(new ApiServerWrites(client, clock), nodes, clock));
  }

  private Release install(int replicas) throws InterruptedException {
    var release = new Release(cluster, replicas);
    assertThat(cluster.resource().orElseThrow().at("/status/observedGeneration").asLong())
        .isEqualTo(-1);
    assertThat(release.await()).isEqualTo(CURRENT);
    return release;
  }

  private static void newVariable(ObjectNode spec) {
    spec.putArray("env").addObject().put("name", "TZ").put("value", "UTC");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aBrokenImageFailsAndItsRollbackDoesNot(int replicas) throws InterruptedException {
    Release release = install(replicas);
    assertThat(release.upgrade(spec -> spec.put("image", "typo")).await()).isEqualTo(FAILED);
    String reason = replicas == 1 ? "QuorumLost" : "ImagePullFailed";
    assertThat(release.shown())
        .containsSubsequence("Stalled=Unknown " + reason, "Stalled=True " + reason);
    assertThat(cluster.resource().orElseThrow().at("/status/image").asText())
        .isNotEmpty()
        .isNotEqualTo("typo");

    cluster.stopKubernetes(true);
    assertThat(release.restoreImage().await(10)).isEqualTo(IN_PROGRESS);
    cluster.stopKubernetes(false);
    assertThat(release.await()).isEqualTo(CURRENT);
  }

  @Test
  void aChangeIsInProgressUntilKubernetesHasCarriedItOut() throws InterruptedException {
    Release release = install(1);
    for (Consumer<ObjectNode> change :
        List.<Consumer<ObjectNode>>of(
            WaitingToolsTest::newVariable,
            spec -> spec.put("storageSize", "50Gi"),
            spec -> spec.put("replicas", 0))) {
      cluster.stopKubernetes(true);
      assertThat(release.upgrade(change).await(6)).isEqualTo(IN_PROGRESS);
      cluster.stopKubernetes(false);
      assertThat(release.await()).isEqualTo(CURRENT);
    }
    assertThat(release.shown()).contains("UpToDate=True Hibernated", "Ready=False Hibernated");
  }

  @Test
  void aPauseFailsOnlyWithAPendingChange() throws InterruptedException {
    Release release = install(1);
    assertThat(release.upgrade(spec -> spec.put("paused", true)).await()).isEqualTo(CURRENT);
    assertThat(release.upgrade(WaitingToolsTest::newVariable).await()).isEqualTo(FAILED);
    assertThat(release.shown()).contains("Stalled=True Paused");
  }

  @Test
  void aMissingSecretOrReadReplicaGetsTimeToAppear() throws InterruptedException {
    Release release = install(1);
    assertThat(release.upgrade(spec -> spec.put("readReplicas", 1)).await(8))
        .isEqualTo(IN_PROGRESS);
    release.upgrade(
        spec -> spec.putObject("tls").put("secretName", "late").put("selfSigned", false));
    assertThat(release.await(20)).isEqualTo(IN_PROGRESS);
    assertThat(release.shown()).contains("Stalled=Unknown CertificateNotFound");
  }

  @Test
  void aProviderGetsTenMinutesForAVolume() throws InterruptedException {
    var release = new Release(cluster, 1).upgrade(spec -> spec.put("storageClassName", "late"));
    assertThat(release.await(15)).isEqualTo(IN_PROGRESS);
    cluster.skip(Duration.ofMinutes(9));
    assertThat(release.await(2)).isEqualTo(IN_PROGRESS);
    cluster.skip(Duration.ofMinutes(1));
    assertThat(release.await(2)).isEqualTo(FAILED);
    assertThat(release.shown()).contains("Stalled=True Unschedulable");
  }

  @Test
  void aChangeOfTheAuthorityShowsItsSteps() throws InterruptedException {
    var release =
        new Release(cluster, 1).upgrade(spec -> spec.putObject("tls").put("selfSigned", true));
    assertThat(release.await()).isEqualTo(CURRENT);
    release.replaceAuthority();
    for (int step = 0; step < 2; step++) {
      assertThat(release.await(4)).isEqualTo(IN_PROGRESS);
      cluster.skip(Duration.ofMinutes(4));
    }
    assertThat(release.await()).isEqualTo(CURRENT);
    assertThat(release.shown())
        .containsSubsequence(
            "Encrypted=True IntroducingNewAuthority", "Encrypted=True RetiringOldAuthority");
    assertThat(release.events())
        .containsOnlyOnce("IntroducingNewAuthority", "RetiringOldAuthority");
  }
}
