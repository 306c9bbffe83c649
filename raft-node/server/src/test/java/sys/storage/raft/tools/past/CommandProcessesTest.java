package sys.storage.raft.tools.past;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.protobuf.ByteString;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import sys.storage.raft.backup.BackupCommands;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.Main;

/** Runs the subcommands as real processes without a locale, because only those can lose output. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CommandProcessesTest {
  private static final Redirect FULL_DISK = Redirect.to(new File("/dev/full"));

  private record Ended(int exitCode, ByteString out, String err) {}

  /** The shell turns octal escapes into bytes, which Java could not pass without a locale. */
  private static Process start(List<String> arguments, Redirect out) throws IOException {
    var words =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "for word; do shift; set -- \"$@\" \"$(printf %b \"$word\")\"; done; exec \"$@\"",
                "sh",
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    words.addAll(arguments);
    var process = new ProcessBuilder(words).redirectOutput(out);
    process.environment().put("LC_ALL", "C");
    return process.start();
  }

  private static Ended run(List<String> arguments, String input, Redirect out) throws Exception {
    Process process = start(arguments, out);
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    ByteString printed = ByteString.readFrom(process.getInputStream());
    String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
    return new Ended(process.waitFor(), printed, err);
  }

  static Stream<String> subcommands() {
    CommandLine program = Main.commandLine("etcd", "usage", "changes", "rewind", "quota");
    BackupCommands.addTo(program, "backup");
    return withSubcommands("", program);
  }

  private static Stream<String> withSubcommands(String path, CommandLine command) {
    return Stream.concat(
        Stream.of(path),
        command.getSubcommands().entrySet().stream()
            .flatMap(it -> withSubcommands(path + it.getKey() + " ", it.getValue())));
  }

  @ParameterizedTest
  @MethodSource("subcommands")
  void helpIsPrintedOrFailsAndAnUnknownFlagIsRefused(String command) throws Exception {
    Ended help = run(List.of((command + "--help").split(" ")), "", Redirect.PIPE);
    assertThat(help.out().toStringUtf8()).contains("Usage: raft-node " + command);
    assertThat(help.exitCode()).isZero();
    assertThat(run(List.of((command + "--help").split(" ")), "", FULL_DISK).exitCode())
        .isEqualTo(1);
    assertThat(run(List.of((command + "--no-such-flag").split(" ")), "", Redirect.PIPE).exitCode())
        .isEqualTo(2);
  }

  @Test
  void noOutputIsLostOrDamaged(@TempDir Path directory) throws Exception {
    try (var store = new InspectedStore(directory, 1)) {
      ByteString binary = ByteString.copyFrom("k8s\0\u00ff\u00fe", ISO_8859_1);
      store
          .keys("root")
          .put(PutRequest.newBuilder().setKey(bytes("/müller/a")).setValue(binary).build());
      long revision = store.fill("/k/", 30);
      store.delete("orders", "/k/");
      store.archiveAll();
      String rewind = "rewind /k/ --apply --revision=" + revision;
      for (String line :
          List.of("usage", "usage --json", "changes /k/ --json", "quota /q/ --keys=1", rewind)) {
        Ended full = run(store.arguments(line), "", FULL_DISK);
        assertThat(full.err())
            .as(line)
            .contains("closed or is full")
            .doesNotContain("Changes listed");
        assertThat(full.exitCode()).as(line).isEqualTo(1);
      }
      assertThat(store.get(bytes("/k/")).getCount()).isZero();

      String umlaut = "/m\\0303\\0274ller/";
      assertThat(run(store.arguments("changes " + umlaut), "", Redirect.PIPE).out().toStringUtf8())
          .contains("/müller/a");
      List<String> read =
          List.of(
              ("read-backup " + umlaut + "a --etcd-revision=3" + store.archiveFlags()).split(" "));
      assertThat(run(read, "", Redirect.PIPE).out()).isEqualTo(binary.concat(bytes("\n")));
      assertThat(run(read, "", FULL_DISK).exitCode()).isEqualTo(1);

      Process cutOff = start(store.arguments(rewind), Redirect.PIPE);
      try (BufferedReader notes = cutOff.errorReader()) {
        assertThat(notes.lines().anyMatch(it -> it.contains("If this is interrupted"))).isTrue();
        cutOff.getInputStream().close();
      }
      var _ = cutOff.waitFor();
      assertThat(store.get(bytes("/k/")).getCount()).isEqualTo(3_000);
    }
  }

  @Test
  void thePasswordTheChangesAndTheAnswerShareStandardInput(@TempDir Path directory)
      throws Exception {
    try (var store = new InspectedStore(directory, 1)) {
      store.put("/k/a", "mistake");
      String input = "secret\n" + store.run("changes /k/ --json").out() + "\n";
      List<String> rewind =
          store.arguments("rewind --changes=- --apply --ask --user=root --password-file=-");

      assertThat(run(rewind, input + "no\n", Redirect.PIPE).err())
          .contains("Type yes", "nothing was written");
      assertThat(store.get(bytes("/k/")).getCount()).isEqualTo(1);
      assertThat(run(rewind, input + "yes\n", Redirect.PIPE).exitCode()).isZero();
      assertThat(store.get(bytes("/k/")).getCount()).isZero();
    }
  }
}
