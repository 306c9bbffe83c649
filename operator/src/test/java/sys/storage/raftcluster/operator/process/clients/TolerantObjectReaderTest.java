package sys.storage.raftcluster.operator.process.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSetList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

class TolerantObjectReaderTest {

  private static final KubernetesSerialization JSON =
      new KubernetesSerialization(LenientJsonHandler.mapper(), false);

  private static RaftCluster cluster(String field) {
    return JSON.unmarshal(
        "{\"metadata\": {\"name\": \"odd\"}, \"spec\": {%s, \"retainStorage\": true}}"
            .formatted(field),
        RaftCluster.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "affinity": {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 3000000000}]}} | spec.affinity.podAntiAffinity
          "safetyMode": "of-a-later-release"                    | spec.safetyMode
          "resources": {"limits": {"memory": "1e999999999"}}    | spec.resources.limits.memory
          "storageSize": "9e999999999"                          | spec.storageSize
          "replicas": 1e30, "maxTxnOps": 1e30                   | spec.replicas
          """)
  void onlyTheFieldIsLostAndItIsNamed(String field, String path) {
    RaftCluster cluster = cluster(field);
    assertThat(Unreadable.why(cluster).orElseThrow()).contains("RaftCluster odd", path);
    assertThat(cluster.getSpec().retainStorage()).isTrue();
  }

  @Test
  void aLongKeyIsRead() {
    RaftCluster cluster = cluster("\"labels\": {\"%s\": \"v\"}".formatted("k".repeat(60_000)));
    assertThat(cluster.getSpec().labels()).hasSize(1);
  }

  @Test
  void aListGoesOnAfterAnObjectThatIsNestedTooDeeply() {
    String deep = "{\"a\":".repeat(9_000) + "1" + "}".repeat(9_000);
    String items =
        """
        {"items": [
          {"metadata": {"name": "deep"}, "spec": {"template": {"metadata": {"managedFields": [{"fieldsV1": %s}]}}}},
          {"metadata": {"name": "plain"}, "spec": {"replicas": 1}}]}\
        """
            .formatted(deep);
    assertThat(JSON.unmarshal(items, StatefulSetList.class).getItems())
        .map(it -> Unreadable.why(it).isPresent())
        .containsExactly(true, false);
  }
}
