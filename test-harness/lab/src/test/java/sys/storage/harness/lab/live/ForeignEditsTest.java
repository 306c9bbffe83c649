package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** What others change, or have already, does not stop the operator, and is not taken from them. */
@Tag("cluster")
@Tag("slow")
@Live
class ForeignEditsTest {

  private static final String ADDED_VARIABLE =
      """
      [{"op": "add", "path": "/spec/template/spec/containers/0/env/-", "value": {"name": "TZ", "value": "UTC"}}]
      """;

  @Test
  void aVariableThatSomebodyAddsStopsNothing(Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create("patched", 1);
    laboratory
        .kubernetes()
        .apps()
        .statefulSets()
        .inNamespace("default")
        .withName("patched")
        .patch(PatchContext.of(PatchType.JSON), ADDED_VARIABLE);
    test.scale(3);
    // The default storage class may be local, as in kind.
    assertThat(test.condition("Degraded").orElseThrow().getReason())
        .isIn("AsExpected", "LocalVolumesWithoutHealing");
  }

  /** Such a container is ready from each start to its end, and so is its pod. */
  @Test
  void aRollStopsAtThePodWhoseAddedContainerEndsAtOnce(Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create("meshed", 3);
    var set =
        laboratory.kubernetes().apps().statefulSets().inNamespace("default").withName("meshed");
    String image = test.cluster().pods().getFirst().getSpec().getContainers().getFirst().getImage();
    set.patch(
        PatchContext.of(PatchType.JSON),
        """
        [{"op": "add", "path": "/spec/template/spec/containers/-",
          "value": {"name": "proxy", "image": "%s", "imagePullPolicy": "IfNotPresent",
                    "command": ["sh", "-c", "sleep 1; exit 1"]}}]
        """
            .formatted(image));
    test.awaitThat(
        "it has ended again and again",
        () -> test.cluster().pods().stream().anyMatch(ForeignEditsTest::fails));
    test.awaitThat("the status names it", () -> test.reports("Degraded", "ContainerConfigError"));
    assertThat(test.cluster().pods()).filteredOn(ForeignEditsTest::isMeshed).hasSize(1);
    assertThat(test.cluster().pods()).filteredOn(ForeignEditsTest::serves).hasSizeGreaterThan(1);

    set.patch(
        PatchContext.of(PatchType.JSON),
        "[{\"op\": \"remove\", \"path\": \"/spec/template/spec/containers/1\"}]");
    test.awaitThat(
        "all serve again",
        () ->
            test.cluster().pods().stream().noneMatch(ForeignEditsTest::isMeshed) && test.atRest(3));
  }

  private static boolean isMeshed(Pod pod) {
    return pod.getSpec().getContainers().size() > 1;
  }

  private static boolean fails(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .anyMatch(status -> status.getName().equals("proxy") && status.getRestartCount() > 1);
  }

  private static boolean serves(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(it -> it.getType().equals("Ready") && it.getStatus().equals("True"));
  }

  @Test
  void aServiceOfAnotherApplicationIsLeftAloneAndNamed(Laboratory laboratory, Clusters clusters) {
    Resource<Service> foreign =
        laboratory.kubernetes().services().inNamespace("default").withName("shop-client");
    laboratory
        .kubernetes()
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withName("shop-client")
                .withNamespace("default")
                .endMetadata()
                .withNewSpec()
                .withSelector(Map.of("app", "shop"))
                .addNewPort()
                .withPort(8080)
                .endPort()
                .endSpec()
                .build())
        .create();
    clusters.afterwards(foreign::delete);
    var test = new TestCluster(laboratory, "shop");
    clusters.afterwards(test::close);
    test.cluster().create(laboratory.parse(Definition.of("shop", 1)));
    test.awaitThat("the name is reported", () -> test.reports("Degraded", "NameTaken"));
    test.awaitThat("one member votes", () -> test.cluster().status().members().size() == 1);
    assertThat(foreign.get().getSpec().getSelector()).isEqualTo(Map.of("app", "shop"));
    assertThat(foreign.get().getMetadata().getOwnerReferences()).isEmpty();
    foreign.delete();
    test.awaitReady(1);
  }
}
