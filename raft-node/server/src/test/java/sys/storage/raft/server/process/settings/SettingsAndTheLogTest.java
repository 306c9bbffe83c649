package sys.storage.raft.server.process.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import sys.storage.harness.seeds.TestSeed;

/**
 * No setting of a process decides what an entry of the log does. Members that differ in every
 * setting which a node reads, and in what the machine gives a process, execute the same random log.
 */
@Tag("long")
class SettingsAndTheLogTest {

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(RAFT_[A-Z_]+)");

  /** Each setting takes the values out of these that it accepts: a new one as well. */
  private static final List<String> VALUES =
      List.of(
          ("0 1 7 50 1000 2500 9999 20000 100000 5000000 true false text json debug info error safe"
                  + " unsafe-no-joint a b-c {name}.x 127.0.0.1 10.0.0.1 500ms 30s 5m 1h /a /b"
                  + " http://{name}:80 https://a open closed")
              .split(" "));

  /** Heap, memory outside it, language with its digits, time zone, charset, garbage collector. */
  private static final List<List<String>> MACHINES =
      List.of(
          List.of("-Xmx400m", "-Duser.language=en"),
          List.of(
              "-Xmx150m",
              "-XX:MaxDirectMemorySize=90m",
              "-XX:+UseSerialGC",
              "-Duser.language=fa",
              "-Duser.country=IR",
              "-Duser.timezone=Asia/Tehran",
              "-Dfile.encoding=COMPAT"),
          List.of("-Xmx250m", "-Duser.language=tr", "-Duser.timezone=Pacific/Apia"));

  @Test
  void membersWithOtherSettingsExecuteTheSameLogAlike(@TempDir Path directory) throws Exception {
    long seed = new Random(TestSeed.VALUE).nextLong();
    List<List<String>> told = new ArrayList<>();
    for (int member = 0; member < MACHINES.size(); member++) {
      told.add(replay(member, seed, directory));
    }
    assertThat(told.getFirst()).hasSize(80);
    for (List<String> other : told) {
      assertThat(other).as("the log of seed " + seed).isEqualTo(told.getFirst());
    }
  }

  private static List<String> replay(int member, long seed, Path directory) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1");
    command.addAll(MACHINES.get(member));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), LogReplay.class.getName()));
    command.addAll(List.of(Long.toString(seed), Integer.toString(700 + 333 * member)));
    Path errors = directory.resolve("errors" + member);
    Path output = directory.resolve("output" + member);
    var builder = new ProcessBuilder(command);
    builder.redirectError(errors.toFile()).redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("RAFT_"));
    builder.environment().putAll(settings(member));
    int exit = builder.start().waitFor();
    assertThat(exit).as(() -> read(errors)).isZero();
    return Files.readAllLines(output);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** A value of its own for each variable that a node reads. */
  private static Map<String, String> settings(int member) {
    Map<String, String> variables = new LinkedHashMap<>();
    List<String> flags = new ArrayList<>();
    for (OptionSpec option : new CommandLine(new NodeSettings()).getCommandSpec().options()) {
      Matcher variable = VARIABLE.matcher(String.valueOf(option.defaultValueString()));
      assertThat(variable.find()).as("%s has a variable", option.longestName()).isTrue();
      List<String> accepted =
          VALUES.stream().filter(value -> accepts(flags, option.longestName(), value)).toList();
      // A member without the etcd API can have no metrics port.
      boolean fixed =
          option.longestName().equals("--metrics-port") && flags.contains("--etcd-port=0");
      assertThat(accepted)
          .as("values that %s accepts: add some that fit", option.longestName())
          .hasSizeGreaterThanOrEqualTo(fixed ? 1 : MACHINES.size() - 1);
      String value = accepted.get(member % accepted.size());
      flags.add(option.longestName() + "=" + value);
      variables.put(variable.group(1), value);
    }
    return variables;
  }

  private static boolean accepts(List<String> flags, String name, String value) {
    var settings = new NodeSettings();
    List<String> all = new ArrayList<>(flags);
    all.add(name + "=" + value);
    try {
      new CommandLine(settings).parseArgs(all.toArray(String[]::new));
      settings.check();
      return true;
    } catch (CommandLine.ParameterException | IllegalArgumentException refused) {
      return false;
    }
  }
}
