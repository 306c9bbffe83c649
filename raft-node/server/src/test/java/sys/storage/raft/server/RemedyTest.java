package sys.storage.raft.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemedyTest {

  private static final Pattern KUBERNETES_ADVICE =
      Pattern.compile(
          "\"[^\"]*(kubectl|storage\\.sys/|volume claim|[ (]spec\\.[a-z][\\w.]*[ ;,)\"]|[Dd]elete \\w+ pod)");

  @ParameterizedTest
  @ValueSource(strings = {"core", "disk", "engine", "tls", "server"})
  void adviceForKubernetesComesOnlyWithItsCounterpart(String module) throws IOException {
    try (Stream<Path> files =
        Files.walk(
            Path.of(System.getProperty("project.root"), "raft-node", module, "src/main/java"))) {
      for (Path file :
          files.filter(Files::isRegularFile).filter(it -> !it.endsWith("Remedy.java")).toList()) {
        assertThat(Files.readAllLines(file))
            .filteredOn(KUBERNETES_ADVICE.asPredicate())
            .as("move this advice of %s into Remedy", file)
            .isEmpty();
      }
    }
  }
}
