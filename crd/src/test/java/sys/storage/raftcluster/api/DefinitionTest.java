package sys.storage.raftcluster.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The checked-in definition of the resource, and its reference in the documents, are the ones that
 * the Java model generates. After a change of the model, rewrite them with {@code ./mvnw -pl crd
 * -am test -Dcrd.write=true}.
 */
class DefinitionTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root", ".."));

  private final CustomResourceDefinition definition;
  private final CustomResourceDefinition backups;
  private final CustomResourceDefinition users;

  DefinitionTest(@TempDir Path directory) throws IOException {
    definition = Definition.generate(RaftCluster.class, directory);
    backups = Definition.generate(RaftBackup.class, directory);
    users = Definition.generate(RaftUser.class, directory);
  }

  /** The chart has a file of its own, because people copy its folder into their charts. */
  @ParameterizedTest
  @ValueSource(strings = {"manifests/crd", "charts/raftcluster-operator/crds"})
  void theCheckedInDefinitionIsTheGeneratedOne(String folder) throws IOException {
    assertCheckedIn(folder + "/raftclusters.storage.sys.yaml", Definition.yaml(definition));
    assertCheckedIn(folder + "/raftbackups.storage.sys.yaml", Definition.yaml(backups));
    assertCheckedIn(folder + "/raftusers.storage.sys.yaml", Definition.yaml(users));
  }

  @Test
  void theReferenceIsTheGeneratedOne() throws IOException {
    assertCheckedIn("docs/reference/api.md", ApiPage.of(definition, backups, users));
  }

  private static void assertCheckedIn(String file, String generated) throws IOException {
    Path checkedIn = ROOT.resolve(file);
    if (Boolean.getBoolean("crd.write")) {
      Files.writeString(checkedIn, generated);
    }
    assertThat(checkedIn)
        .as("run ./mvnw -pl crd -am test -Dcrd.write=true")
        .content()
        .isEqualTo(generated);
  }
}
