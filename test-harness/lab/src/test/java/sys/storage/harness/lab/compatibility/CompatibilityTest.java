package sys.storage.harness.lab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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
 * adds the new supported names to the lists in {@code test-harness/released}. Nothing removes a
 * name, so the internal names that are already listed stay too.
 */
final class CompatibilityTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @Test
  void publicJavaSignaturesRemain() throws IOException {
    assertKept("java", PublicSurface.javaSignatures(), PublicSurface::isSupportedSignature);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raftclusters", "raftbackups", "raftusers"})
  void resourceFieldsRemain(String resource) throws IOException {
    assertKept(
        resource,
        PublicSurface.resourceFields(
            ROOT.resolve("manifests/crd/" + resource + ".storage.sys.yaml")));
  }

  @Test
  void flagsAndVariablesRemain() throws IOException {
    CommandLine member =
        sys.storage.raft.node.Main.commandLine("etcd", "usage", "changes", "rewind", "quota");
    BackupCommands.addTo(member, "backup");
    assertKept(
        "flags",
        Stream.of(
                member,
                new CommandLine(sys.storage.raftcluster.operator.Main.class),
                new CommandLine(sys.storage.harness.simulation.Main.class),
                new CommandLine(LabCommand.class))
            .flatMap(PublicSurface::flags),
        PublicSurface::isSupportedFlag);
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
    String makefile = Files.readString(ROOT.resolve("Makefile"));
    assertKept(
        "make",
        PublicSurface.makeTargets(makefile),
        PublicSurface.supportedMakeTargets(makefile)::contains);
  }

  @Test
  void aReleasePromisesNoInternalTypeAndNoConstructorOfAResponse() {
    assertThat(PublicSurface.javaSignatures().filter(PublicSurface::isSupportedSignature))
        .contains(
            "client.kv.Condition$Revision new(long)",
            "client.kv.KvReply$Written revision() long",
            "linearizability.model.Model interface")
        .noneMatch(line -> line.startsWith("client.stream."))
        .noneMatch(line -> line.startsWith("client.kv.KvReply$Written new("));
  }

  @Test
  void aReleasePromisesNoFlagOfTheLab() {
    assertThat(Stream.of("raft-node --name", "bin/lab -h").filter(PublicSurface::isSupportedFlag))
        .containsExactly("raft-node --name");
  }

  @Test
  void aReleasePromisesNoTargetOfTheDeepTests() throws IOException {
    assertThat(PublicSurface.supportedMakeTargets(Files.readString(ROOT.resolve("Makefile"))))
        .contains("demo", "test")
        .doesNotContain("mutants");
  }

  private static void assertKept(String kind, Stream<String> offered) throws IOException {
    assertKept(kind, offered, _ -> true);
  }

  private static void assertKept(String kind, Stream<String> offered, Predicate<String> supported)
      throws IOException {
    Path list = ROOT.resolve("test-harness/released/" + kind + ".txt");
    Set<String> today = offered.collect(Collectors.toSet());
    var released = new TreeSet<>(Files.readAllLines(list));
    if (Boolean.getBoolean("generated.write")) {
      today.stream().filter(supported).forEach(released::add);
      Files.write(list, released);
    }
    assertThat(released).isNotEmpty();
    released.removeAll(today);
    assertThat(released).as("released, but gone: bring these back").isEmpty();
  }
}
