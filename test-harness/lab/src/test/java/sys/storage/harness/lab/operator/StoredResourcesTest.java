package sys.storage.harness.lab.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.patience.Eventually;
import sys.storage.harness.testbed.laboratory.ResourceDefinition;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;

/**
 * Today's definitions and Java model keep every value that the operator of a release has stored.
 */
final class StoredResourcesTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Map<String, Class<?>> MODELS =
      Map.of(
          "RaftCluster",
          RaftCluster.class,
          "RaftBackup",
          RaftBackup.class,
          "RaftUser",
          RaftUser.class);

  private final KubernetesClient client = ApiServer.embedded().client();

  @BeforeAll
  static void defineTheOtherKinds() throws IOException {
    KubernetesClient client = ApiServer.embedded().client();
    for (String name : List.of("raftbackups.storage.sys", "raftusers.storage.sys")) {
      try (var yaml = Files.newInputStream(ROOT.resolve("manifests/crd/" + name + ".yaml"))) {
        client.load(yaml).forceConflicts().serverSideApply();
      }
      Eventually.await(name)
          .until(() ->
              ResourceDefinition.isEstablished(
                  client.apiextensions().v1().customResourceDefinitions().withName(name).get()));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "28b8301",
        "9b0511d4",
        "8df3dd63",
        "51645ffa",
        "36938c16",
        "becfe0e4",
        "7673b3d9",
        "7e7ad11b",
        "888f2357"
      })
  void theResourcesOfAReleaseOpenWhole(String commit) throws IOException {
    String namespace = ApiServer.embedded().newNamespace("stored");
    String file =
        Files.readString(ROOT.resolve("test-harness/released/resources/" + commit + ".yaml"));

    assertThat(Stream.of(file.split("(?m)^---\n", -1)).filter(text -> !text.isBlank()))
        .isNotEmpty()
        .allSatisfy(text -> assertOpensWhole(text, namespace));
  }

  private void assertOpensWhole(String text, String namespace) {
    var json = client.getKubernetesSerialization();
    var recorded = json.unmarshal(text, GenericKubernetesResource.class);
    List<String> values = values(json.unmarshal(text, JsonNode.class));
    recorded.getMetadata().setNamespace(namespace);
    recorded.getMetadata().setResourceVersion(null);
    recorded.getMetadata().setOwnerReferences(List.of());
    recorded.getMetadata().setFinalizers(List.of());
    var kind = client.genericKubernetesResources(recorded.getApiVersion(), recorded.getKind());

    GenericKubernetesResource created = kind.resource(recorded).create();
    created.setAdditionalProperty("status", recorded.get("status"));
    GenericKubernetesResource stored = kind.resource(created).updateStatus();
    Object read = json.convertValue(stored, MODELS.get(recorded.getKind()));

    assertThat(values).anyMatch(it -> it.startsWith("status."));
    assertThat(values(json.convertValue(stored, JsonNode.class))).containsAll(values);
    assertThat(values(json.convertValue(read, JsonNode.class))).containsAll(values);
  }

  private static List<String> values(JsonNode resource) {
    return Stream.of("spec", "status").flatMap(it -> values(it, resource.path(it))).toList();
  }

  /** Lists each value with its path. The model leaves out empty texts, which mean nothing. */
  private static Stream<String> values(String path, JsonNode node) {
    if (node.isArray()) {
      return IntStream.range(0, node.size())
          .boxed()
          .flatMap(i -> values(path + "." + i, node.get(i)));
    }
    if (node.isObject()) {
      return node.propertyStream().flatMap(it -> values(path + "." + it.getKey(), it.getValue()));
    }
    return Stream.of(path + "=" + node.asText()).filter(_ -> !node.asText().isEmpty());
  }
}
