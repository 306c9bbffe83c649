package sys.storage.harness.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.machine.ProcessIdentity;
import sys.storage.harness.kubernetes.machine.ProcessIdentity.Start;

/** The programs in a built folder that was copied to a place whose name has a space and an é. */
@Tag("long")
class MovedFolderTest {

  private static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));
  private static final String BUILD_FIRST = "run `make build` first";

  private final Path folder;

  MovedFolderTest(@TempDir Path directory) {
    this.folder = directory.resolve("My Projects é");
  }

  private record Said(int exitCode, String text) {}

  @BeforeEach
  void copyWhatWasBuilt() throws IOException {
    copy("mvnw");
    for (String directory :
        List.of("bin", "scripts", "raft-node", "crd", "operator", "test-harness")) {
      try (Stream<Path> files = Files.walk(PROJECT.resolve(directory), 4)) {
        for (Path file : files.filter(MovedFolderTest::isNeeded).toList()) {
          copy(PROJECT.relativize(file).toString());
        }
      }
    }
    copy("raft-node/server/src/main/image/jvm.options");
  }

  private static boolean isNeeded(Path file) {
    return PROJECT
        .relativize(file)
        .toString()
        .matches("(bin|scripts)/.+|.+/target/(classpath|[^/]+\\.jar)");
  }

  private void copy(String file) throws IOException {
    Path copy = folder.resolve(file);
    Files.createDirectories(copy.getParent());
    Files.copy(PROJECT.resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
  }

  /** As cron does, and ssh without a locale. */
  private Said run(String... command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    builder.environment().put("RAFT_JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.getOutputStream().close();
    String text =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    return new Said(process.waitFor(), text);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  @Test
  void theProgramsRunWithTheJarsOfTheirOwnFolder() throws Exception {
    assertThat(run("bin/raft-node", "--version")).isEqualTo(new Said(0, "raft-node 0.7.0"));
    assertThat(run("scripts/run/class-path", "lab").text().split(":", -1))
        .filteredOn(entry -> entry.contains("/target/"))
        .hasSizeGreaterThan(5)
        .allMatch(entry -> entry.startsWith(folder.toString()));
    write("é.txt", "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n");
    assertThat(run("bin/lab", "check", "--format", "jepsen", "é.txt"))
        .isEqualTo(new Said(0, "é.txt linearizable"));
  }

  @Test
  void whereAJarIsMissingTheProjectIsToBeBuilt() throws Exception {
    Files.delete(folder.resolve("raft-node/core/target/raft-core-0.7.0.jar"));
    Said said = run("bin/raft-node", "--version");
    assertThat(said.exitCode()).isEqualTo(3);
    assertThat(said.text()).contains(BUILD_FIRST).hasLineCount(1);
  }

  @Test
  void aStartCacheThatCannotBeMadeEndsNoBuild() throws Exception {
    write("target/x", "");
    write("bin/lab", "#!/bin/sh\necho the training failed\nexit 3\n");
    Said said = run("bin/start-cache", "make");
    assertThat(said.exitCode()).isZero();
    assertThat(said.text()).containsOnlyOnce("warning").contains("members start more slowly");
    assertThat(folder.resolve("target/start-cache.log")).hasContent("the training failed");
    assertThat(run("bin/start-cache", "make")).as("not again").isEqualTo(new Said(0, ""));
    assertThat(run("bin/start-cache")).isEqualTo(new Said(0, ""));

    write("bin/lab", "#!/bin/sh\nexit 130\n");
    assertThat(run("bin/start-cache", "write", "x").exitCode()).as("Ctrl-C").isEqualTo(130);
  }

  @Test
  void aStartCacheIsNotUsedAfterItsJvmOptionsHaveChanged() throws Exception {
    write("target/x", "");
    write("bin/lab", "#!/bin/sh\necho trained >\"$2\"\n");
    assertThat(run("bin/start-cache", "make").text()).contains("creating the cache");
    assertThat(run("bin/start-cache").text()).endsWith("raft-node.aot");
    write("raft-node/server/src/main/image/jvm.options", "-Xmx1g");
    assertThat(run("bin/start-cache")).isEqualTo(new Said(0, ""));
    assertThat(run("bin/start-cache", "make").text()).contains("creating the cache");
  }

  @Test
  void aLockOfAKilledBuildIsTakenAlsoIfAnotherProcessHasItsNumberNow() throws Exception {
    ProcessIdentity self = ProcessIdentity.of(ProcessHandle.current());
    write("target/build.lock/owner", self.pid() + " 1\n");
    assertThat(run("scripts/build/step", "build", "--version").exitCode()).isZero();

    if (self.start() instanceof Start.SinceBoot(long ticks, _)) {
      write("target/build.lock/owner", self.pid() + " " + ticks + "\n");
      Said said = run("scripts/build/step", "build", "--version");
      assertThat(said.exitCode()).isEqualTo(1);
      assertThat(said.text()).contains("another build (process " + self.pid() + ")");
    }
  }
}
