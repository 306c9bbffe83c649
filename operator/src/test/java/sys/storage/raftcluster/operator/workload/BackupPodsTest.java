package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;

class BackupPodsTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                                         | none",
        "{requests: {cpu: 250m}}                    | 25m",
        "{limits: {cpu: 500m}}                      | 50m",
        "{requests: {cpu: 200m}, limits: {cpu: 2}}  | 20m",
        "{requests: {cpu: 4}}                       | 100m"
      })
  void backupsAndDrillsRequestLessCpuThanMembers(String ofMembers, String expected) {
    RaftCluster cluster =
        YAML.unmarshal(
            """
            apiVersion: storage.sys/v1
            kind: RaftCluster
            metadata: {name: demo, namespace: default, uid: a}
            spec:
              resources: %s
              backup: {destination: {persistentVolumeClaim: {claimName: backups}}}
            """
                .formatted(ofMembers),
            RaftCluster.class);
    RaftBackup backup =
        YAML.unmarshal(
            """
            apiVersion: storage.sys/v1
            kind: RaftBackup
            metadata: {name: first, namespace: default, uid: b}
            spec: {cluster: demo}
            """,
            RaftBackup.class);
    var pods = new BackupPods(cluster, cluster.getSpec().backup().destination());

    assertThat(List.of(pods.toMake(backup), pods.toTry(backup)))
        .extracting(BackupPodsTest::cpuRequest)
        .containsExactly(expected, expected);
  }

  private static String cpuRequest(Pod pod) {
    Quantity cpu = pod.getSpec().getContainers().getFirst().getResources().getRequests().get("cpu");
    return cpu == null ? "none" : cpu.toString();
  }
}
