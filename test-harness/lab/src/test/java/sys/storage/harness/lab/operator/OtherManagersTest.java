package sys.storage.harness.lab.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.lab.operator.OperatedCluster.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the operator leaves to others who manage the same objects. */
@Tag("slow")
final class OtherManagersTest {

  /** A tool that labels everything owns its labels, and the operator its own fields. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("sys.storage.harness.lab.operator.OperatorApiTest#servers")
  void anotherManagersAdditionsStay(ApiServer server) {
    try (var cluster = OperatedCluster.on(server)) {
      cluster.create(OperatorApiTest.SPEC);
      await("the missing image is reported")
          .untilAsserted(
              () -> assertThat(cluster.condition("Degraded").getStatus()).isEqualTo("True"));
      List<HasMetadata> labelled =
          List.of(
              cluster.get(),
              cluster.statefulSet().get(),
              cluster.service("peers").get(),
              cluster.budget().get());

      labelled.forEach(object -> apply(server, object, "team: shop"));

      OperatorApiTest.awaitSilence(cluster);
      cluster.patch("{\"spec\":{\"podAnnotations\":{\"tier\":\"storage\"}}}");
      await("the operator's own change is made")
          .until(() ->
              "storage"
                  .equals(
                      cluster
                          .statefulSet()
                          .get()
                          .getSpec()
                          .getTemplate()
                          .getMetadata()
                          .getAnnotations()
                          .get("tier")));
      OperatorApiTest.awaitSilence(cluster);
      assertThat(labelled)
          .allSatisfy(object ->
              assertThat(server.client().resource(object).get().getMetadata().getLabels())
                  .containsEntry("team", "shop"));
    }
  }

  private static void apply(ApiServer server, HasMetadata object, String label) {
    var labels =
        Serialization.unmarshal(
            """
            apiVersion: %s
            kind: %s
            metadata: {name: %s, namespace: %s, labels: {%s}}
            """
                .formatted(
                    object.getApiVersion(),
                    object.getKind(),
                    object.getMetadata().getName(),
                    object.getMetadata().getNamespace(),
                    label),
            GenericKubernetesResource.class);
    server.client().resource(labels).fieldManager("labeller").serverSideApply();
  }
}
