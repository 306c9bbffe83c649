package sys.storage.harness.lab.repository.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The folders that documents and messages give to {@code kubectl apply -f}: it takes each file
 * there that ends like a manifest for one, and no API server knows a Kustomization.
 */
class FoldersTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @ParameterizedTest
  @ValueSource(strings = {"manifests/crd", "examples"})
  void holdOnlyWhatAnApiServerKnows(String folder) throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
      List<Path> manifests =
          files.filter(file -> file.toString().matches(".*\\.(ya?ml|json)")).toList();
      assertThat(manifests)
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().doesNotContain("kustomize.config.k8s.io"));
    }
  }
}
