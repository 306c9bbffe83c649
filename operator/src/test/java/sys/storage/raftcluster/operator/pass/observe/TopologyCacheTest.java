package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.resource.BuiltInTypes;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.edits.ApiCallFaults;
import sys.storage.raftcluster.operator.edits.InProcessHttp;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.process.clients.RefusingApi;

/** Nodes and volumes at an API server in this process. */
class TopologyCacheTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private final KubernetesClient client =
      InProcessHttp.client(
          new ResourceApi(new ObjectStore(10), new ResourceTypes(BuiltInTypes.all())),
          new ApiCallFaults());
  private final TopologyCache cache = new TopologyCache();
  private final RaftCluster cluster = new RaftCluster();
  private final List<PersistentVolumeClaim> claims = new ArrayList<>();
  private final List<Pod> pods = new ArrayList<>();

  @BeforeEach
  void describeCluster() {
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setUid("uid");
    cluster.setSpec(Specs.replicas(3));
  }

  @AfterEach
  void close() {
    client.close();
  }

  private ObservedTopology read(int second) {
    return cache.read(client, cluster, pods, claims, NOW.plusSeconds(second), Duration.ZERO);
  }

  private void node(String name, String spec) {
    client
        .resource(
            """
            apiVersion: v1
            kind: Node
            metadata: {name: %s, labels: {kubernetes.io/hostname: %s, cores: "8", san.example/node: attached, kubernetes.io/os: linux, kubernetes.io/arch: arm64}}
            spec: {%s}
            """
                .formatted(name, name, spec))
        .create();
  }

  private void volume(String key, String value) {
    client
        .resource(
            """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: volume}
            spec:
              persistentVolumeReclaimPolicy: Delete
              nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}
            """
                .formatted(key, value))
        .create();
    claims.add(
        YAML.unmarshal(
            "metadata: {uid: claim}\nspec: {volumeName: volume}\nstatus: {phase: Bound}",
            PersistentVolumeClaim.class));
  }

  private void pod(String metadata) {
    pods.add(YAML.unmarshal("metadata: {%s}\nspec: {nodeName: a}".formatted(metadata), Pod.class));
  }

  @Test
  void aVolumeOnANodeThatIsNewerThanTheListIsNotLost() {
    read(0);
    node("a", "");
    volume("kubernetes.io/hostname", "a");
    assertThat(read(0).volumes())
        .containsEntry(
            "claim", new ObservedVolume("volume", Set.of("a"), true, "a", Optional.empty()));
  }

  @Test
  void aVolumeInAZoneWithoutNodesIsNotLocal() {
    node("a", "");
    volume("topology.kubernetes.io/zone", "z");
    assertThat(read(0).volumes())
        .containsEntry(
            "claim", new ObservedVolume("volume", Set.of(), false, "z", Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({
    "topology.topolvm.io/node, true",
    "openebs.io/nodename, true",
    "openebs.io/nodeid, true",
    "karpenter.sh/nodepool, false",
    "san.example/node, false"
  })
  void aDriverMayNameTheHostByItsOwnLabel(String key, boolean local) {
    node("a", "");
    node("b", "");
    volume(key, "gone");
    assertThat(read(0).volumes().values())
        .extracting(ObservedVolume::lacksHost)
        .containsExactly(local);
  }

  @Test
  void aHostIsMissedUntilItRegistersAgainEvenWithoutTheDriversLabel() {
    volume("topology.topolvm.io/node", "a");
    read(0);
    assertThat(hostMissingSince(10)).contains(NOW);
    node("a", "");
    assertThat(hostMissingSince(20)).isEmpty();
    client.nodes().withName("a").delete();
    assertThat(hostMissingSince(30)).contains(NOW.plusSeconds(30));
  }

  private Optional<Instant> hostMissingSince(int second) {
    return List.copyOf(read(second).volumes().values()).getFirst().hostMissingSince();
  }

  @ParameterizedTest
  @CsvSource({
    "karpenter.sh/disrupted, true",
    "karpenter.sh/disruption, true",
    "ToBeDeletedByClusterAutoscaler, true",
    "dedicated, false"
  })
  void theTaintOfAnAutoscalersDrainCountsAsACordon(String key, boolean cordoned) {
    node("a", "taints: [{key: %s, effect: NoSchedule}]".formatted(key));
    assertThat(read(0).nodes().values())
        .extracting(KubernetesNode::cordoned)
        .containsExactly(cordoned);
  }

  @Test
  void theLabelsGiveThePlatform() {
    node("a", "");
    assertThat(read(0).nodes().values())
        .extracting(KubernetesNode::platform)
        .containsExactly("linux/arm64");
  }

  @Test
  void theListIsReusedForAFewSeconds() {
    read(0);
    IntStream.range(0, 101).forEach(i -> node("n" + i, ""));
    assertThat(read(4).nodes()).isEmpty();
    assertThat(read(5).nodes()).hasSize(101);
  }

  @Test
  void aFurtherClusterOnKnownNodesCausesNoList() {
    node("a", "");
    var ready = client.nodes().withName("a").require();
    ready.setStatus(
        YAML.unmarshal("conditions: [{type: Ready, status: 'True'}]", NodeStatus.class));
    client.resource(ready).updateStatus();
    pod("name: demo-0");
    read(0);
    node("b", "");
    cluster.getMetadata().setUid("another");
    assertThat(read(0).nodes()).containsOnlyKeys("a");
  }

  @Test
  void aForceDeletedPodHasLeftItsNode() {
    pod("name: demo-0, deletionGracePeriodSeconds: 30");
    pod("name: demo-1, deletionGracePeriodSeconds: 0");
    assertThat(read(0).podNodes()).containsOnlyKeys("demo-0");
  }

  @Test
  void aRetainedVolumeHasThePolicyAndTheLabel() {
    volume("kubernetes.io/hostname", "a");
    new ApiServerWrites(client, Clock.systemUTC()).retainVolume(cluster, "volume");
    assertThat(
            client.persistentVolumes().withLabel("storage.sys/cluster", "demo").list().getItems())
        .extracting(volume -> volume.getSpec().getPersistentVolumeReclaimPolicy())
        .containsExactly("Retain");
  }

  @Test
  void withoutThePermissionNoNodeCountsAsLost() throws IOException {
    pod("name: demo-0");
    try (var api = new RefusingApi(403);
        var refused =
            new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(api.kubeconfig()))
                .build()) {
      ObservedTopology topology = cache.read(refused, cluster, pods, claims, NOW, Duration.ZERO);
      assertThat(topology.unreadable()).isPresent();
      assertThat(topology.isOnLostNode("demo-0")).isFalse();
    }
    assertThat(read(5).isOnLostNode("demo-0")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NoSchedule       | key: other, operator: Exists        | Exists                 | false
          PreferNoSchedule | key: other, operator: Exists        | Exists                 | true
          NoSchedule       | key: pool, value: db                | In, values: ["8"]      | true
          NoSchedule       | key: pool, value: web               | Exists                 | false
          NoSchedule       | operator: Exists, effect: NoExecute | Exists                 | false
          NoExecute        | operator: Exists                    | Gt, values: ["7"]      | true
          NoExecute        | operator: Exists                    | Lt, values: ["8"]      | false
          NoExecute        | operator: Exists                    | Gt, values: [many]     | false
          NoExecute        | operator: Exists                    | NotIn, values: ["8"]   | false
          NoExecute        | operator: Exists                    | DoesNotExist           | false
          """)
  void taintsAndNodeAffinityDecideWhetherANodeIsSuitable(
      String effect, String toleration, String rule, boolean suitable) {
    node("a", "taints: [{key: pool, value: db, effect: %s}]".formatted(effect));
    cluster.setSpec(
        YAML.unmarshal(
            """
            tolerations: [{%s}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: cores, operator: %s}]}]
            """
                .formatted(toleration, rule),
            RaftClusterSpec.class));
    assertThat(read(0).nodes().values())
        .extracting(KubernetesNode::suitable)
        .containsExactly(suitable);
  }
}
