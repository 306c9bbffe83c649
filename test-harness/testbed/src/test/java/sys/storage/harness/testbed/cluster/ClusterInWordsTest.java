package sys.storage.harness.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.RaftClusterStatus;

class ClusterInWordsTest {

  @Test
  void anUnreadyClusterIsExplainedInASentence() {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("demo-0")
            .endMetadata()
            .withNewStatus()
            .addNewContainerStatus()
            .withNewState()
            .withNewWaiting()
            .withReason("CrashLoopBackOff")
            .endWaiting()
            .endState()
            .withNewLastState()
            .withNewTerminated()
            .withExitCode(1)
            .withMessage("first\nError: no such file\n")
            .endTerminated()
            .endLastState()
            .endContainerStatus()
            .endStatus()
            .build();
    RaftClusterStatus status =
        RaftClusterStatus.EMPTY.withConditions(
            List.of(
                new ConditionBuilder().withType("Ready").withMessage("no node answers").build()));

    assertThat(ClusterInWords.of(status, List.of(pod)))
        .isEqualTo(
            "phase Pending, 0 of 1 pods ready, no leader; no node answers;"
                + " demo-0: CrashLoopBackOff after exit code 1: Error: no such file");
  }
}
