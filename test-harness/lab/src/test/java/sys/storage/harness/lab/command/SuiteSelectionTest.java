package sys.storage.harness.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scripts that choose and run suites, in a repository whose targets only note that they ran.
 */
class SuiteSelectionTest {
  private static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));

  private final Path clone;

  SuiteSelectionTest(@TempDir Path clone) {
    this.clone = clone;
  }

  @BeforeEach
  void createRepository() throws Exception {
    Files.writeString(
        clone.resolve("Makefile"),
        "Makefile: ;\n%:\n\t@echo $@ >>target/ran; test ! -f target/broken\n");
    run(
        0,
        """
        mkdir bin scripts test-harness && echo target >.gitignore
        for file in bin/test-release scripts/suites scripts/exclusive test-harness/suites.txt; do cp "$0/$file" $file; done
        git init -q && git add . && git -c user.name=test -c user.email=test@localhost commit -q --no-gpg-sign -m first""");
  }

  @Test
  void aChangeOfTheCoreReachesEverySuiteThatRunsAMember() throws Exception {
    assertThat(selectedBy("raft-node/core/src/main/java/Voting.java"))
        .contains("conformance", "mutants", "test-spec", "torture", "test-etcd", "e2e")
        .doesNotContain("test-checker", "lint-clients");
  }

  @Test
  void aChangeOfTheOperatorLeavesOutTheSuitesOfTheStore() throws Exception {
    assertThat(selectedBy("operator/src/main/java/Planner.java"))
        .contains("test-planner", "test-edits", "simulate", "mutants", "test-slow", "e2e")
        .doesNotContain("conformance", "test-etcd", "test-move", "test-clients", "test-overload");
  }

  @Test
  void aPageReachesOnlyTheTestsThatReadPages() throws Exception {
    assertThat(selectedBy("operator/a page.md")).containsExactly("site", "test");
  }

  @Test
  void anUnknownPathReachesEverySuite() throws Exception {
    assertThat(selectedBy("new/file")).isEqualTo(run(0, "scripts/suites list").lines().toList());
  }

  @Test
  void aResultStaysValidUntilAChangeReachesItsSuite() throws Exception {
    String both = "bin/test-release test-planner test-checker";
    String commit = run(0, "git rev-parse --short HEAD").strip();
    run(0, both);
    run(0, "mkdir operator && touch operator/new target/broken");
    assertThat(run(1, both))
        .containsPattern("test-planner .* " + commit + " +FAILED")
        .containsPattern("test-checker .* " + commit + " +valid");
    assertThat(run(0, "rm target/broken && " + both)).contains(commit + " with edits");
    assertThat(run(0, "xargs <target/ran").strip())
        .isEqualTo("test-planner test-checker test-planner test-planner");
  }

  @Test
  void everyDeepTargetHasARunner() throws Exception {
    String deep =
        run(0, "sed -n '/^##@ Test deeply/,$s/^\\([a-z0-9-]*\\):.*## .*/\\1/p' \"$0/Makefile\"");
    String scheduled =
        run(
            0,
            """
        scripts/suites list release && echo test-release
        grep -ohE '(^|^nice -n 19 |run: )make [a-z -]*' "$0/.ci/run" "$0/.github/workflows/nightly.yml" | xargs -n 1""");
    assertThat(deep.lines()).hasSizeGreaterThan(25).isSubsetOf(scheduled.lines().toList());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aSecondSuiteWaitsForTheFirst() throws Exception {
    Process first =
        start("scripts/exclusive scripts/exclusive sh -c 'touch first; cat; touch ended'");
    await("the first suite").until(() -> Files.exists(clone.resolve("first")));
    Process second = start("scripts/exclusive test -f ended");
    try (var _ = first.getOutputStream()) {
      assertThat(second.inputReader().readLine()).contains("waiting");
    }
    assertThat(second.waitFor()).isZero();
  }

  private List<String> selectedBy(String path) throws Exception {
    Files.createDirectories(clone.resolve(path).resolveSibling(""));
    Files.createFile(clone.resolve(path));
    return run(1, "bin/test-release --since HEAD --dry-run")
        .lines()
        .filter(line -> line.contains("to run"))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .toList();
  }

  private Process start(String script) throws IOException {
    var builder = new ProcessBuilder("sh", "-ec", script, PROJECT.toAbsolutePath().toString());
    builder.environment().keySet().removeIf(it -> it.startsWith("GIT_") || it.startsWith("MAKE"));
    builder.environment().put("RAFT_TEST_LOCK", clone.resolve("target/lock").toString());
    return builder.directory(clone.toFile()).redirectErrorStream(true).start();
  }

  private String run(int exitCode, String script) throws Exception {
    Process process = start(script);
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
