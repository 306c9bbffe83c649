package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftCluster;

/** What a service mesh and a network with two address families see of a cluster. */
class MeshTest {

  private static RaftCluster cluster(String spec) {
    return new KubernetesSerialization()
        .unmarshal(
            """
            apiVersion: storage.sys/v1
            kind: RaftCluster
            metadata: {name: demo, namespace: default, uid: a}
            spec: {image: node, storageSize: 1Gi, %s}
            """
                .formatted(spec),
            RaftCluster.class);
  }

  private static List<Service> services(String spec) {
    var objects = new DesiredObjects(cluster(spec), Optional.empty());
    return Stream.of(ManagedObject.values())
        .map(it -> objects.build(it, 3, DisruptionBudget.NONE))
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .toList();
  }

  @Test
  void everyPortOfEveryServiceIsPlainTcp() {
    assertThat(services("readReplicas: 1"))
        .flatExtracting(it -> it.getSpec().getPorts())
        .hasSize(8)
        .allMatch(port -> "tcp".equals(port.getAppProtocol()));
  }

  @Test
  void onlyTheServiceBehindAGatewayDeclaresNoProtocol() {
    assertThat(services("clientService: {behindGateway: true}"))
        .filteredOn(
            it -> it.getSpec().getPorts().stream().anyMatch(port -> port.getAppProtocol() == null))
        .extracting(it -> it.getMetadata().getName())
        .containsExactly("demo-client");
  }

  @Test
  void clientsGetBothAddressFamiliesUnlessALoadBalancerDecides() {
    assertThat(dualStack("replicas: 3")).containsExactly("demo-client", "demo-read");
    assertThat(dualStack("clientService: {type: LoadBalancer}")).containsExactly("demo-read");
  }

  private static Stream<String> dualStack(String spec) {
    return services(spec).stream()
        .filter(it -> "PreferDualStack".equals(it.getSpec().getIpFamilyPolicy()))
        .map(it -> it.getMetadata().getName());
  }

  @Test
  void backupPodsAndThePluginsPodFollowTheMembersIntoTheMeshOrOutOfIt() {
    RaftCluster cluster =
        cluster(
            "podLabels: {sidecar.istio.io/inject: 'false'}, podAnnotations: {linkerd.io/inject: enabled}");
    var pods = new BackupPods(cluster, DestinationSpec.NONE);

    for (WantedPod wanted : List.of(pods.toArchive(), pods.forCommands())) {
      assertThat(wanted.pod().getMetadata().getLabels())
          .containsEntry("sidecar.istio.io/inject", "false");
      assertThat(wanted.pod().getMetadata().getAnnotations())
          .containsEntry("linkerd.io/inject", "enabled");
    }
  }
}
