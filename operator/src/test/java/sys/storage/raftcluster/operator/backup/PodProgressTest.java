package sys.storage.raftcluster.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodProgressTest {

  private static Pod pod(String phase, ContainerStatusBuilder container) {
    return new PodBuilder()
        .withNewStatus()
        .withPhase(phase)
        .withContainerStatuses(container.withName("raft-node").withImage("node:1").build())
        .endStatus()
        .build();
  }

  private static ContainerStatusBuilder failedOnce(String words) {
    return new ContainerStatusBuilder()
        .withRestartCount(1)
        .withNewState()
        .withNewWaiting()
        .withReason("CrashLoopBackOff")
        .withMessage("back-off 10s")
        .endWaiting()
        .endState()
        .withNewLastState()
        .withNewTerminated()
        .withExitCode(1)
        .withMessage(words + "\n")
        .endTerminated()
        .endLastState();
  }

  @Test
  void aPodThatIsStartedAgainTellsWhyItFailed() {
    assertThat(PodProgress.of(pod("Running", failedOnce("s3://b says NoSuchBucket"))))
        .isEqualTo(new PodProgress.Trying(Optional.of("s3://b says NoSuchBucket"), 1));
  }

  @Test
  void aContainerThatWasKilledForItsMemorySaysSo() {
    var container = failedOnce("the last line of its log");
    container
        .editLastState()
        .editTerminated()
        .withReason("OOMKilled")
        .endTerminated()
        .endLastState();
    assertThat(PodProgress.of(pod("Running", container)))
        .isEqualTo(
            new PodProgress.Trying(
                Optional.of("OOMKilled: the container exceeded its memory limit"), 1));
  }

  @Test
  void aSecretThatIsMissingIsToldInTheWordsOfKubernetes() {
    var container =
        new ContainerStatusBuilder()
            .withNewState()
            .withNewWaiting()
            .withReason("CreateContainerConfigError")
            .withMessage("secret \"keys\" not found")
            .endWaiting()
            .endState();
    assertThat(PodProgress.of(pod("Pending", container)))
        .isEqualTo(
            new PodProgress.Trying(
                Optional.of("CreateContainerConfigError: secret \"keys\" not found"), 0));
  }

  @Test
  void aPodThatIsDoneLeavesItsResult() {
    var container =
        new ContainerStatusBuilder()
            .withNewState()
            .withNewTerminated()
            .withExitCode(0)
            .withMessage("{}")
            .endTerminated()
            .endState();
    assertThat(PodProgress.of(pod("Succeeded", container)))
        .isEqualTo(new PodProgress.Done("{}", Optional.empty()));
  }
}
