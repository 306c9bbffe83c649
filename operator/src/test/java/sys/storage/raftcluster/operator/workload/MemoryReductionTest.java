package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;

class MemoryReductionTest {

  @ParameterizedTest
  @CsvSource({
    "limits=1Gi, limits=384Mi, 212, at least 704Mi",
    "limits=1Gi, limits=512Mi, 144, at least 576Mi",
    "requests=1Gi, limits=384Mi, 212, at least 704Mi",
    "limits=4Gi, requests=4Gi, 1000, full at 828 MiB",
    "requests=8Gi, limits=3Gi, 3000, full at 1353 MiB",
    "limits=1Gi, limits=1Gi RAFT_DIRECT_MEMORY=100m, 212, (RAFT_DIRECT_MEMORY) to at least 312m",
    "limits=1Gi, RAFT_DIRECT_MEMORY=0.25Gi, 212, full at 198 MiB",
    "limits=1Gi, limits=384Mi RAFT_DIRECT_MEMORY=1g, 212, full at 79 MiB",
    "limits=1Gi, limits=384Mi RAFT_DIRECT_MEMORY=$(SIZE), 212, full at 79 MiB",
    "limits=1Gi, limits=1Gi JDK_JAVA_OPTIONS=-XX:MaxDirectMemorySize=256M, 212, full at 198 MiB",
    "deleted, limits=384Mi, 212, at least 704Mi"
  })
  void lessMemoryThanTheDataNeedsIsRefused(String from, String to, long data, String text) {
    assertThat(refusal(from, to, data).orElseThrow()).contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "limits=1Gi, limits=704Mi, 212",
    "limits=1Gi, limits=256Mi, 0",
    "requests=1Gi, requests=64Mi, 212",
    "limits=384Mi, limits=384Mi OTHER=1, 212",
    "limits=384Mi, limits=512Mi, 212",
    "requests=1Gi, limits=2Gi, 840",
    "limits=1Gi, limits=1Gi RAFT_HEAP=900m, 400",
    "limits=1Gi, limits=1Gi RAFT_DIRECT_MEMORY=$(SIZE), 400",
    "deleted, limits=1Gi, 425"
  })
  void otherUpdatesAreAccepted(String from, String to, long data) {
    assertThat(refusal(from, to, data)).isEmpty();
  }

  private static Optional<String> refusal(String from, String to, long data) {
    Optional<StatefulSet> set =
        Optional.of(from)
            .filter(it -> !it.equals("deleted"))
            .map(it -> new DesiredObjects(cluster(it), Optional.empty()))
            .map(
                it -> (StatefulSet) it.build(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE));
    return MemoryGuard.reduction(cluster(to), set)
        .filter(it -> it.isRefusedFor(data))
        .map(it -> it.refusal(data));
  }

  private static RaftCluster cluster(String settings) {
    var resources = new HashMap<String, Object>();
    var env = new ArrayList<Object>();
    for (String setting : settings.split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      if (Character.isLowerCase(setting.charAt(0))) {
        resources.put(parts[0], Map.of("memory", parts[1]));
      } else {
        env.add(Map.of("name", parts[0], "value", parts[1]));
      }
    }
    var cluster = new RaftCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder().withName("demo").withNamespace("default").withUid("uid").build());
    cluster.setSpec(Specs.edited(Specs.replicas(3), Map.of("resources", resources, "env", env)));
    return cluster;
  }
}
