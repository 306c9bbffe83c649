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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The scripts that choose and run suites, in a repository whose targets only note that they ran.
 */
class SuiteSelectionTest {
  private static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));
  private static final String COMMIT =
      "git add . && git -c user.name=test -c user.email=test@localhost commit -q --no-gpg-sign -m next";

  private final Path clone;

  SuiteSelectionTest(@TempDir Path clone) {
    this.clone = clone;
  }

  @BeforeEach
  void createRepository() throws Exception {
    Files.writeString(
        clone.resolve("Makefile"),
        "Makefile: ;\n%:\n\t@echo $@ $(SEQUENCES) $(SEED) >>target/ran; test ! -f target/broken\n");
    run(
        0,
        """
        mkdir -p bin scripts/test test-harness && echo target >.gitignore
        for file in pom.xml bin/test-release scripts/test/suites scripts/test/exclusive; do cp "$0/$file" $file; done
        sed -E 's/^  /  # /; s/^suite ([^:]*):.*/&\\n  make \\1/' "$0/test-harness/suites.txt" >test-harness/suites.txt
        git init -q\
        """);
    run(0, COMMIT);
  }

  @Test
  void aChangeOfTheCoreReachesEverySuiteThatRunsAMember() throws Exception {
    assertThat(selectedBy("raft-node/core/src/main/java/Voting.java"))
        .contains("conformance", "mutants", "test-spec", "torture", "test-etcd", "e2e")
        .doesNotContain("test-checker", "lint-clients");
  }

  @Test
  void aMachineWithAllEquipmentCanRunEverySuite() throws Exception {
    String table =
        run(
            1,
            """
            mkdir -p target/bin
            for program in go cargo docker patroni prometheus minio azurite-blob age; do ln -s /bin/true target/bin/$program; done
            export PATH=$PWD/target/bin:$PATH CONFORMANCE_DATA=x ETCD_BIN=x E2E_KUBECONFIG=x KUBE_UP=x ARM64_JAVA_HOME=x
            bin/test-release --dry-run\
            """);

    assertThat(table).contains("test-stores", "to run").doesNotContain("needs");
  }

  @Test
  void aChangeOfTheOperatorLeavesOutTheSuitesOfTheStore() throws Exception {
    assertThat(selectedBy("operator/src/main/java/Planner.java"))
        .contains("test-planner", "test-edits", "simulate", "mutants", "test-slow", "e2e")
        .doesNotContain("conformance", "test-etcd", "test-move", "test-clients", "test-overload");
  }

  @Test
  void aChangeOfThePlannerIsSearchedAtFullLengthWithoutEquipment() throws Exception {
    assertThat(selectedBy("operator/src/main/java/Planner.java", "--ci"))
        .contains("test", "test-planner")
        .doesNotContain("mutants", "e2e");
    run(0, "bin/test-release --since HEAD --ci");
    assertThat(run(0, "cat target/ran").lines()).contains("test-planner 5000 1");
  }

  @Test
  void aPageReachesOnlyTheTestsThatReadPages() throws Exception {
    assertThat(selectedBy("operator/a page.md")).containsExactly("site", "test");
  }

  @ParameterizedTest
  @CsvSource({
    "scripts/site/mkdocs.yml, lint-scripts lint-clients site",
    "bin/kubectl-raft, lint-scripts test test-dist test-slow test-readme e2e",
    "raft-node/client/src/test/java/StreamClientTest.java, lint test"
  })
  void aSmallPartReachesOnlyItsOwnSuites(String path, String suites) throws Exception {
    assertThat(selectedBy(path)).containsExactly(suites.split(" "));
  }

  @Test
  void theLocalKubernetesReachesTheEditsThatRunOnIt() throws Exception {
    assertThat(selectedBy("test-harness/local-kubernetes/src/main/java/InProcessApi.java"))
        .contains("test-edits");
  }

  @ParameterizedTest
  @CsvSource({
    "'@Tag(\"long\")', lint test-long",
    "'  @Tag(\"long\")', lint test test-long",
    "'@Tag(\"real\")', lint e2e"
  })
  void aTestReachesTheSuitesThatRunItsTags(String line, String suites) throws Exception {
    write("operator/src/test/java/SomeTest.java", line);
    assertThat(selected("")).containsExactly(suites.split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"LogDriver", "DriverTest"})
  void codeThatTestsShareReachesTheSuitesOfItsUsers(String name) throws Exception {
    write("raft-node/server/src/test/java/LiveMoveTest.java", "@Tag(\"etcd\")\n" + name + ".run()");
    run(0, COMMIT);
    assertThat(selectedBy("raft-node/engine/src/test/java/" + name + ".java"))
        .contains("test-move");
  }

  @ParameterizedTest
  @CsvSource({
    "TlsSwitchTest, test-edits",
    "SomeBruteForceTest, test-checker",
    "SomeConformanceTest, conformance",
    "VotersCommandTest, test-traces",
    "RealStoresTest, test-stores",
    "EtcdctlAuthTest, test-etcd",
    "OperatorKillTest, test-crashes"
  })
  void aClassReachesTheSuiteWhoseCommandsNameIt(String name, String suite) throws Exception {
    assertThat(selectedBy("crd/src/test/java/" + name + ".java"))
        .containsExactly("lint", "test", suite);
  }

  @Test
  void anUnknownPathReachesEverySuiteOfTheProduct() throws Exception {
    assertThat(selectedBy("new/file"))
        .isEqualTo(run(0, "scripts/test/suites list | grep -v ^lint-").lines().toList());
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
    assertThat(run(0, "cut -d ' ' -f 1 target/ran | xargs").strip())
        .isEqualTo("test-planner test-checker test-planner test-planner");
  }

  @Test
  void aReleaseNeedsEachSuiteToPassOnceForItsVersion() throws Exception {
    run(0, "bin/test-release mutants && mkdir operator && touch operator/new");
    assertThat(run(1, "bin/test-release --dry-run"))
        .containsPattern("mutants .* passed, before later changes");

    run(0, "echo '  <version>99.0.0</version>' >pom.xml");
    assertThat(run(1, "bin/test-release --dry-run")).containsPattern("mutants .* to run");
  }

  @Test
  void aFreshSeedReplacesTheFixedOne() throws Exception {
    run(0, "mkdir target && scripts/test/suites run test-planner 77");
    assertThat(run(0, "cat target/ran").strip()).isEqualTo("test-planner 5000 77");
  }

  @Test
  void everySuiteHasAStageOrRunsEachNight() throws Exception {
    String described = run(0, "scripts/test/suites play | cut -d ' ' -f 1");
    String scheduled =
        run(
            0,
            "scripts/test/suites list && grep -oE 'NAME=[a-z-]*' \"$0/.github/workflows/nightly.yml\" | cut -d = -f 2");

    // The benchmark of usage needs gigabytes, and runs only by hand.
    assertThat(described.lines().filter(it -> !it.equals("bench-usage")))
        .hasSizeGreaterThan(25)
        .isSubsetOf(scheduled.lines().toList());
  }

  @Test
  void aSuiteNamesTheEquipmentThatItLacks() throws Exception {
    assertThat(
            run(
                2,
                "cp \"$0/test-harness/suites.txt\" test-harness && ETCD_BIN= scripts/test/suites play test-etcd"))
        .startsWith("test-etcd: set ETCD_BIN to etcd 3.6 or later");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aSecondSuiteWaitsForTheFirst() throws Exception {
    Process first =
        start(
            "scripts/test/exclusive scripts/test/exclusive sh -c 'touch first; cat; touch ended'");
    await("the first suite").until(() -> Files.exists(clone.resolve("first")));
    Process second = start("scripts/test/exclusive test -f ended");
    try (var _ = first.getOutputStream()) {
      assertThat(second.inputReader().readLine()).contains("waiting");
    }
    assertThat(second.waitFor()).isZero();
  }

  private List<String> selectedBy(String path) throws Exception {
    return selectedBy(path, "");
  }

  private List<String> selectedBy(String path, String options) throws Exception {
    write(path, "changed");
    return selected(options);
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(clone.resolve(path).resolveSibling(""));
    Files.writeString(clone.resolve(path), text + "\n");
  }

  private List<String> selected(String options) throws Exception {
    return run(1, "bin/test-release --since HEAD --dry-run " + options)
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
