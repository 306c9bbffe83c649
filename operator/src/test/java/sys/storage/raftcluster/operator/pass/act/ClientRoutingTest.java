package sys.storage.raftcluster.operator.pass.act;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.resource.BuiltInTypes;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.edits.ApiCallFaults;
import sys.storage.raftcluster.operator.edits.InProcessHttp;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.OperatorCaches;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** The client Service, and the label for users' Services, at an API server in this process. */
class ClientRoutingTest {

  private final KubernetesClient client =
      InProcessHttp.client(
          new ResourceApi(new ObjectStore(10), new ResourceTypes(BuiltInTypes.all())),
          new ApiCallFaults());
  private final ApiServerWrites writes = new ApiServerWrites(client, Clock.systemUTC());
  private final RaftCluster cluster = new RaftCluster();

  @BeforeEach
  void describeCluster() {
    cluster.setMetadata(
        new ObjectMetaBuilder()
            .withName("demo")
            .withNamespace("default")
            .withUid("uid")
            .withGeneration(1L)
            .build());
    client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: default}").create();
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void theClientServiceFollowsTheSpecAndKeepsWhatOthersHaveSet() {
    String uid = expose("ClusterIP", Map.of()).getMetadata().getUid();
    assertThat(expose("LoadBalancer", Map.of("a", "1", "b", "2")).getMetadata().getAnnotations())
        .containsKeys("a", "b");
    client
        .resource(service("demo-client"))
        .patch(
            PatchContext.of(PatchType.JSON),
            """
            [{"op": "add", "path": "/metadata/annotations/cloud", "value": "its own"},
             {"op": "add", "path": "/spec/ports/0/nodePort", "value": 30001}]
            """);
    assertThat(observe().wrong()).doesNotContainKey(ManagedObject.CLIENT_SERVICE);

    assertThat(expose("LoadBalancer", Map.of("a", "1")).getMetadata().getAnnotations())
        .containsKeys("a", "cloud")
        .doesNotContainKey("b");
    assertThat(expose("NodePort", Map.of()).getSpec().getPorts().getFirst().getNodePort())
        .isEqualTo(30001);
    assertThat(expose("ClusterIP", Map.of()).getMetadata().getUid()).isEqualTo(uid);
  }

  @Test
  void theServingLabelLeavesOutReadReplicasAndFormerMembers() {
    // The template must not carry the label, even if the spec has it.
    var fields = Map.of("readReplicas", 1, "podLabels", Map.of("storage.sys/serving", "true"));
    cluster.setSpec(Specs.edited(Specs.replicas(3), fields));
    repair(ManagedObject.STATEFUL_SET);
    repair(ManagedObject.READ_REPLICAS);
    List.of(0, 1, 2).forEach(ordinal -> createPod("demo", ordinal));
    createPod("demo-read", 0);
    label();
    assertThat(selected()).containsExactlyInAnyOrder("demo-0", "demo-1", "demo-2");

    client.pods().inNamespace("default").withName("demo-2").delete();
    assertThat(selected()).as("a terminating pod").contains("demo-2");
    cluster.getMetadata().setAnnotations(Map.of(Annotations.SERVING_MEMBER, "demo-1"));
    label();
    createPod("demo", 3);
    assertThat(selected()).containsExactly("demo-1");

    cluster.getMetadata().setAnnotations(Map.of());
    label();
    assertThat(selected()).containsExactlyInAnyOrder("demo-0", "demo-1", "demo-3");
  }

  @Test
  void theServingLabelDoesNotDependOnTheUsersLabels() {
    cluster.setSpec(Specs.replicas(3));
    repair(ManagedObject.STATEFUL_SET);
    createPod("demo", 0);
    var pod = client.pods().inNamespace("default").withName("demo-0");
    pod.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        "{\"metadata\": {\"annotations\": {\"storage.sys/spec-labels\": \"version\"}}}");
    cluster.setSpec(
        Specs.edited(Specs.replicas(3), Map.of("podLabels", Map.of("version", "1.2+3"))));

    assertThat(observe().rollout().misrouted()).containsExactly("demo-0");
    writes.labelPod(cluster, "demo-0", pod.get().getMetadata().getResourceVersion());
    assertThat(observe().rollout().misrouted()).isEmpty();

    assertThat(selected()).containsExactly("demo-0");
    assertThat(pod.get().getMetadata().getLabels()).doesNotContainKey("version");
  }

  private Service expose(String type, Map<String, String> annotations) {
    var fields = Map.of("clientService", Map.of("type", type, "annotations", annotations));
    cluster.setSpec(Specs.edited(Specs.replicas(3), fields));
    repair(ManagedObject.CLIENT_SERVICE);
    assertThat(observe().wrong()).doesNotContainKey(ManagedObject.CLIENT_SERVICE);
    Service service = service("demo-client");
    assertThat(service.getSpec().getType()).isEqualTo(type);
    return service;
  }

  private void repair(ManagedObject object) {
    ObservedWorkload seen = observe();
    assertThat(seen.wrong()).containsKey(object);
    writes.apply(cluster, object, 3, DisruptionBudget.NONE, seen.version(object));
  }

  private void label() {
    observe().unlabelled().forEach((pod, version) -> writes.labelPod(cluster, pod, version));
    assertThat(observe().unlabelled()).isEmpty();
  }

  private void createPod(String owner, int ordinal) {
    StatefulSet set = statefulSet(owner);
    var pod = new Pod();
    pod.setMetadata(
        new ObjectMetaBuilder(set.getSpec().getTemplate().getMetadata())
            .withName(owner + "-" + ordinal)
            .withNamespace("default")
            .withFinalizers("example.com/hold")
            .build());
    pod.setSpec(new PodSpecBuilder().addNewContainer().withName("c").withImage("i").and().build());
    pod.addOwnerReference(set);
    client.resource(pod).create();
  }

  private List<String> selected() {
    return client
        .pods()
        .inNamespace("default")
        .withLabel("storage.sys/serving", "true")
        .list()
        .getItems()
        .stream()
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  private Service service(String name) {
    return client.services().inNamespace("default").withName(name).get();
  }

  private StatefulSet statefulSet(String name) {
    return client.apps().statefulSets().inNamespace("default").withName(name).get();
  }

  private ObservedWorkload observe() {
    var found = new EnumMap<ManagedObject, HasMetadata>(ManagedObject.class);
    found.computeIfAbsent(ManagedObject.CLIENT_SERVICE, _ -> service("demo-client"));
    found.computeIfAbsent(ManagedObject.STATEFUL_SET, _ -> statefulSet("demo"));
    found.computeIfAbsent(ManagedObject.READ_REPLICAS, _ -> statefulSet("demo-read"));
    List<Pod> pods = client.pods().inNamespace("default").list().getItems();
    return KubernetesObjects.of(
            cluster, found, pods, List.of(), List.of(), new OperatorCaches(), Instant.now())
        .workload();
  }
}
