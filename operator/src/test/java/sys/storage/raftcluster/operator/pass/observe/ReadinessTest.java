package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** How far a pod is, read from the times that its kubelet gives. */
class ReadinessTest {

  private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

  @Test
  void aPodWithoutProcessIsDown() {
    assertThat(Readiness.of(pod(false, 0, waiting("raft-node")), START.plusSeconds(100)))
        .isEqualTo(Readiness.DOWN);
    assertThat(Readiness.of(new PodBuilder().build(), START)).isEqualTo(Readiness.DOWN);
  }

  @Test
  void aPodThatHasNeverBeenReadyStartsForAMinute() {
    Pod pod = pod(false, 1, running("raft-node"));
    assertThat(Readiness.of(pod, START.plusSeconds(59))).isEqualTo(Readiness.STARTING);
    assertThat(Readiness.of(pod, START.plusSeconds(60))).isEqualTo(Readiness.OVERDUE);
  }

  @Test
  void aPodThatWasReadyBeforeHasServed() {
    assertThat(Readiness.of(pod(false, 30, running("raft-node")), START.plusSeconds(31)))
        .isEqualTo(Readiness.LOST);
  }

  @Test
  void aPodOfTheNodeAloneIsSteadyAsSoonAsItIsReady() {
    assertThat(Readiness.of(pod(true, 5, running("raft-node")), START.plusSeconds(5)))
        .isEqualTo(Readiness.STEADY);
  }

  @Test
  void aContainerOfOthersHasToProveItself() {
    Pod pod = pod(true, 5, running("raft-node"), running("proxy"));
    assertThat(Readiness.of(pod, START.plusSeconds(14))).isEqualTo(Readiness.READY);
    assertThat(Readiness.of(pod, START.plusSeconds(15))).isEqualTo(Readiness.STEADY);
    ContainerStatus ended =
        new ContainerStatusBuilder(running("proxy"))
            .withNewLastState()
            .withNewTerminated()
            .withFinishedAt(START.toString())
            .endTerminated()
            .endLastState()
            .build();
    Pod shaky = pod(true, 5, running("raft-node"), ended);
    assertThat(Readiness.of(shaky, START.plusSeconds(599))).isEqualTo(Readiness.READY);
    assertThat(Readiness.of(shaky, START.plusSeconds(600))).isEqualTo(Readiness.STEADY);
  }

  private static ContainerStatus running(String name) {
    return new ContainerStatusBuilder()
        .withName(name)
        .withNewState()
        .withNewRunning()
        .endRunning()
        .endState()
        .build();
  }

  private static ContainerStatus waiting(String name) {
    return new ContainerStatusBuilder()
        .withName(name)
        .withNewState()
        .withNewWaiting()
        .endWaiting()
        .endState()
        .build();
  }

  /**
   * @param since seconds from its start to the last change of the condition
   */
  private static Pod pod(boolean ready, int since, ContainerStatus... containers) {
    return new PodBuilder()
        .withNewStatus()
        .withStartTime(START.toString())
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready ? "True" : "False")
        .withLastTransitionTime(START.plusSeconds(since).toString())
        .endCondition()
        .withContainerStatuses(containers)
        .endStatus()
        .build();
  }
}
