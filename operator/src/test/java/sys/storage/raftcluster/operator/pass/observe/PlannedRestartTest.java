package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** The restart with which the first member loads a backup. */
class PlannedRestartTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @ParameterizedTest
  @CsvSource({"first, 0, 1, false", "first, 3, 1, true", "first, 0, 2, true", "'', 0, 1, true"})
  void onlyOneCleanExitOfARestoredMemberIsNoProblem(
      String backup, int code, int restarts, boolean problem) {
    RaftCluster cluster =
        YAML.unmarshal(
            """
            metadata: {name: demo, namespace: default, uid: a, generation: 1}
            spec: {replicas: 1, image: node, storageSize: 1Gi, restoreFrom: {backup: "%s"}}
            """
                .formatted(backup),
            RaftCluster.class);
    HasMetadata set =
        new DesiredObjects(cluster, Optional.empty())
            .build(ManagedObject.STATEFUL_SET, 1, DisruptionBudget.NONE);
    set.getMetadata().setUid("set");
    set.getMetadata().setResourceVersion("1");
    Pod pod =
        YAML.unmarshal(
            """
            metadata: {name: demo-0, namespace: default, uid: b, ownerReferences: [{uid: set, controller: true}]}
            spec: {containers: [{name: raft-node}]}
            status:
              containerStatuses:
                - {name: raft-node, restartCount: %d, state: {running: {}}, lastState: {terminated: {exitCode: %d}}}
            """
                .formatted(restarts, code),
            Pod.class);
    pod.getMetadata().setResourceVersion("1");
    KubernetesObjects objects =
        KubernetesObjects.of(
            cluster,
            Map.of(ManagedObject.STATEFUL_SET, set),
            List.of(pod),
            List.of(),
            List.of(),
            new OperatorCaches(),
            Instant.EPOCH);
    assertThat(objects.pods().values())
        .singleElement()
        .matches(it -> it.problem().isPresent() == problem);
  }
}
