package sys.storage.harness.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each subcommand of the plugin against a kubectl that records its calls. */
class PluginArgumentsTest {

  /** Refuses the small pod, as a LimitRange with a minimum does. */
  private static final String KUBECTL =
      """
      #!/bin/sh
      echo "$*" | tr '\\n' ' ' >>"$CALLS"; echo >>"$CALLS"
      case "$*" in
        *'.status.clusterId'*) echo 'team|1234abcd-0|demo-0|true|||demo-root|password' ;;
        *'.status.podIP'*) echo '00 demo-0 10.0.0.1' ;;
        *base64decode*) printf secret ;;
        *'"store-flags"'*) echo --store=/backups ;;
        *-as-member*) echo large ;;
        *configmap/*) echo small ;;
        *' create '*) for word; do [ ! -f "$word" ] || grep -q large "$word" || exit 1; done; echo pod/demo-command-x ;;
        *'{{.status.phase}}'*) echo Running ;;
        *' exec -i '*) sed 's/^/input: /' >>"$CALLS" ;;
        *port-forward*) echo 'Forwarding from 127.0.0.1:1 -> 2379'; exec sleep 60 ;;
        *Promoted*) echo 'False|{}' ;;
        *spec.replicaOf*) echo '{}' ;;
        *pod/demo-archive*) echo pod/demo-archive ;;
      esac
      """;

  private @TempDir Path directory = Path.of("");

  private record Ended(int exitCode, String output, List<String> calls) {}

  private Ended run(String line) throws IOException, InterruptedException {
    install("kubectl", KUBECTL);
    install("etcdctl", "#!/bin/sh\necho \"etcdctl $*\"\n");
    Path calls = Files.writeString(directory.resolve("calls"), "");
    var words = new ArrayList<>(List.of(line.split(" ")));
    words.addFirst(Path.of(System.getProperty("project.root"), "bin", "kubectl-raft").toString());
    var builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
    builder.environment().put("CALLS", calls.toString());
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ended(process.waitFor(), output, Files.readAllLines(calls));
  }

  private void install(String name, String script) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve(name), script),
        PosixFilePermissions.fromString("rwx------"));
  }

  static Stream<String> subcommands() {
    return Stream.of(
        "status demo",
        "usage demo",
        "changes demo /a/",
        "rewind demo /a/ --apply",
        "quota demo",
        "logs demo",
        "report demo",
        "etcdctl demo get a",
        "etcd status demo",
        "etcd check demo",
        "etcd compare demo",
        "etcd switch demo",
        "etcd undo demo",
        "etcd confirm demo 1234");
  }

  @ParameterizedTest
  @MethodSource("subcommands")
  void helpNeverActs(String command) throws Exception {
    Ended help = run(command + " --help");

    assertThat(help.exitCode()).isZero();
    assertThat(help.output()).containsAnyOf("Usage: kubectl raft", "etcdctl get a --help");
    assertThat(help.calls()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("subcommands")
  void theFlagsOfKubectlReachEachOfItsCallsAndNothingElse(String command) throws Exception {
    Ended ended = run(command + " --as admin --token=t0ken --context=prod");

    assertThat(ended.exitCode()).as(ended.output()).isZero();
    assertThat(ended.calls())
        .filteredOn(call -> !call.startsWith("input: "))
        .isNotEmpty()
        .allMatch(call -> call.startsWith("--as=admin --token=t0ken --context=prod "))
        .noneMatch(call -> call.lastIndexOf("t0ken") > call.indexOf("t0ken"));
    assertThat(ended.output()).doesNotContain("t0ken");
  }

  @ParameterizedTest
  @MethodSource("subcommands")
  void anUnknownFlagIsRefusedOrPassedOn(String command) throws Exception {
    Ended ended = run(command + " --dry-run");

    if (ended.exitCode() == 2) {
      assertThat(ended.calls()).isEmpty();
    } else {
      assertThat(ended.calls() + ended.output())
          .contains("--dry-run")
          .doesNotContain(" patch ", " annotate ");
    }
  }

  @Test
  void thePasswordAndTheChangesTravelOnStandardInputAndThePodIsDeleted() throws Exception {
    Files.writeString(directory.resolve("list"), "one\n\ntwo\n");

    List<String> calls = run("rewind demo --changes list --apply").calls();

    assertThat(calls).containsSequence("input: secret", "input: one", "input: two");
    assertThat(calls)
        .anyMatch(it ->
            it.matches(".* rewind .*--changes=-.*--store=/backups --backup=demo-1234abcd .*"));
    assertThat(calls.getLast()).contains("delete pod/demo-command-x");
  }

  @Test
  void theLoginOfAComparisonIsEtcds() throws Exception {
    assertThat(run("etcd compare demo --user old:pw").calls())
        .contains("input: pw")
        .anyMatch(it -> it.contains("etcd compare --password-file=- --user=old demo-0"));
  }
}
