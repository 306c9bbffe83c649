package sys.storage.harness.lab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import sys.storage.harness.lab.command.LabCommand;
import sys.storage.raft.node.backup.BackupCommands;

/**
 * Fails if a name of any release has disappeared. Before a release, {@code -Dgenerated.write=true}
 * adds the new names to the lists in {@code test-harness/released}. Nothing removes a name.
 */
final class CompatibilityTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @Test
  void publicJavaSignaturesRemain() throws IOException {
    assertKept("java", PublicSurface.javaSignatures());
  }

  @ParameterizedTest
  @ValueSource(strings = {"raftclusters", "raftbackups"})
  void resourceFieldsRemain(String resource) throws IOException {
    assertKept(
        resource,
        PublicSurface.resourceFields(
            ROOT.resolve("manifests/crd/" + resource + ".storage.sys.yaml")));
  }

  @Test
  void flagsAndVariablesRemain() throws IOException {
    CommandLine member = sys.storage.raft.node.Main.commandLine();
    BackupCommands.addTo(member, "backup");
    assertKept(
        "flags",
        Stream.of(
                member,
                new CommandLine(sys.storage.raftcluster.operator.Main.class),
                new CommandLine(sys.storage.harness.simulation.Main.class),
                new CommandLine(LabCommand.class))
            .flatMap(PublicSurface::flags));
  }

  @Test
  void metricsRemain() throws IOException {
    assertKept("metrics", PublicSurface.metrics(ROOT));
  }

  @Test
  void chartValuesRemain() throws IOException {
    assertKept("chart", PublicSurface.chartValues(ROOT));
  }

  @Test
  void makeTargetsRemain() throws IOException {
    assertKept("make", PublicSurface.makeTargets(ROOT));
  }

  private static void assertKept(String kind, Stream<String> offered) throws IOException {
    Path list = ROOT.resolve("test-harness/released/" + kind + ".txt");
    Set<String> today = offered.collect(Collectors.toSet());
    var released = new TreeSet<>(Files.readAllLines(list));
    if (Boolean.getBoolean("generated.write")) {
      released.addAll(today);
      Files.write(list, released);
    }
    assertThat(released).isNotEmpty();
    released.removeAll(today);
    assertThat(released).as("released, but gone: bring these back").isEmpty();
  }
}
