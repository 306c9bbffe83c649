package sys.storage.harness.lab.repository.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Dockerfile gives its images the same settings as Jib does. */
class DockerfileTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @ParameterizedTest
  @CsvSource({"raft-node, raft-node/server/pom.xml", "raft-operator, operator/pom.xml"})
  void theEntryPointIsTheSame(String image, String pom) throws IOException {
    String words = find(pom, "<entrypoint>(.*?)</entrypoint>").replace(",", "\", \"");
    assertThat(stage("runtime AS " + image)).contains("ENTRYPOINT [\"" + words + "\"]");
  }

  @Test
  void theUserAndTheDirectoryAreTheSame() throws IOException {
    assertThat(stage("scratch AS runtime"))
        .contains("USER " + find("pom.xml", "<user>(.*?)</user>"))
        .contains("WORKDIR " + find("pom.xml", "<workingDirectory>(.*?)</workingDirectory>"));
  }

  @Test
  void theEnvironmentIsTheSame() throws IOException {
    List<String> variables =
        Pattern.compile("<(\\w+)>(.*)</\\1>")
            .matcher(find("pom.xml", "<environment>(.*?)</environment>"))
            .results()
            .map(variable -> "ENV " + variable.group(1) + "=" + variable.group(2))
            .toList();
    String path = "ENV " + find("scripts/release/base-image", "\"(PATH=.*?)\"");
    assertThat(stage("scratch AS runtime"))
        .contains(path)
        .filteredOn(line -> line.startsWith("ENV ") && !line.equals(path))
        .containsExactlyInAnyOrderElementsOf(variables);
  }

  @Test
  void noInstructionNeedsBuildKit() throws IOException {
    assertThat(Files.readString(ROOT.resolve("Dockerfile")))
        .doesNotContainPattern("(?m)^(RUN|COPY|ADD) (--from=\\S+ )?(--(?!from=)|<<)");
  }

  private static List<String> stage(String from) throws IOException {
    return find("Dockerfile", "FROM " + from + "\n(.*?)(?:\nFROM |\\z)").lines().toList();
  }

  private static String find(String file, String regex) throws IOException {
    return Pattern.compile(regex, Pattern.DOTALL)
        .matcher(Files.readString(ROOT.resolve(file)))
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(file + " has nothing like " + regex))
        .group(1);
  }

  @Test
  void theCommandOnThePathRunsTheEntryPoint() throws IOException {
    assertThat(
            Files.readAllLines(
                ROOT.resolve("raft-node/server/src/main/image-root/usr/bin/raft-node")))
        .endsWith(
            find("raft-node/server/pom.xml", "<entrypoint>(.*?)</entrypoint>").replace(',', ' '));
  }
}
