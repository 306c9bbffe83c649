package sys.storage.harness.lab.repository.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails if a field of a released resource has disappeared, because Kubernetes would drop its stored
 * values. Before a release, {@code -Dgenerated.write=true} adds the new fields to the lists in
 * {@code test-harness/released}.
 */
final class ResourceFieldsTest {
  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @ParameterizedTest
  @ValueSource(strings = {"raftclusters", "raftbackups", "raftusers"})
  void releasedFieldsRemain(String resource) throws IOException {
    List<String> today = fieldsOf(ROOT.resolve("manifests/crd/" + resource + ".storage.sys.yaml"));
    Path list = ROOT.resolve("test-harness/released/" + resource + ".txt");
    var released = new TreeSet<>(Files.readAllLines(list));
    if (Boolean.getBoolean("generated.write")) {
      released.addAll(today);
      Files.write(list, released);
    }
    assertThat(released).isNotEmpty().isSubsetOf(today);
  }

  private static List<String> fieldsOf(Path definition) throws IOException {
    JsonNode spec =
        new KubernetesSerialization()
            .unmarshal(Files.readString(definition), JsonNode.class)
            .path("spec");
    return spec.path("versions")
        .valueStream()
        .flatMap(version ->
            fields(
                spec.at("/names/kind").asText() + "/" + version.path("name").asText(),
                version.at("/schema/openAPIV3Schema")))
        .toList();
  }

  private static Stream<String> fields(String path, JsonNode schema) {
    var lines = new ArrayList<>(List.of((path + " " + schema.path("type").asText()).strip()));
    schema.path("enum").forEach(value -> lines.add(path + " = " + value));
    schema
        .path("properties")
        .properties()
        .forEach(it -> fields(path + "." + it.getKey(), it.getValue()).forEach(lines::add));
    return Stream.concat(
        lines.stream(),
        schema.has("items") ? fields(path + "[]", schema.path("items")) : Stream.empty());
  }
}
