package sys.storage.raft.server.process.settings;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import sys.storage.raft.server.Main;

/** Every option of a member, with the spellings and the mistakes of its kind. */
class SettingSpellingsTest {

  private static final List<List<String>> URLS =
      List.of(
          List.of("https://kv1:2379", "https://kv1:2379/"),
          List.of("http://{name}.a", "http://{name}.a/"),
          List.of("http://[::1]:1", "http://[::1]:1/"));

  /** Groups of spellings with the same meaning, by flag or by the label of the flag's value. */
  private static final Map<String, List<List<String>>> SPELLINGS =
      Map.ofEntries(
          entry("--advertise-client-url", URLS),
          entry("--advertise-etcd-url", URLS),
          entry("--peer-host", groups("{name}.a", "a=10.0.0.1,b=fd70::1", "a=[::1],{name}.b")),
          entry("--access", groups("open OPEN", "closed Closed")),
          entry("--root-secret", groups("demo-raft-root")),
          entry("NAME", groups("kv1", "KV-1.example", "10.0.0.1")),
          entry("PLACE", groups("eu_1")),
          entry("ADDRESS", groups("::", "[::1]", "localhost", "127.0.0.1")),
          entry("FILE", groups("/a/b")),
          entry("DIR", groups("/a/b")),
          entry("PORT", groups("1234")),
          entry("COUNT", groups("1000")),
          entry("MILLIS", groups("1000")),
          entry("MODE", groups("safe", "unsafe-no-joint")),
          entry("DURATION", groups("90s 90S 1m30s 90000ms", "1500ms 1.5s", "1h 60m 1h0m0s")),
          entry("BOOLEAN", groups("true True TRUE 1", "false FALSE 0")),
          entry(
              "LEVEL",
              groups("info INFO Info", "warn WARN warning WARNING", "debug DEBUG", "error ERROR")),
          entry("FORMAT", groups("json JSON", "text TEXT console")));

  private static final CommandSpec COMMAND = Main.commandLine().getCommandSpec();

  private static List<List<String>> groups(String... groups) {
    return Stream.of(groups).map(group -> List.of(group.split(" "))).toList();
  }

  static Stream<String> flags() {
    return new CommandLine(new NodeSettings())
        .getCommandSpec().options().stream().map(OptionSpec::longestName);
  }

  static Stream<String> flagsWithoutPaths() {
    return flags()
        .filter(flag -> !Set.of("FILE", "DIR").contains(COMMAND.findOption(flag).paramLabel()));
  }

  private static List<List<String>> spellings(String flag) {
    var groups =
        SPELLINGS.getOrDefault(
            flag, SPELLINGS.getOrDefault(COMMAND.findOption(flag).paramLabel(), List.of()));
    assertThat(groups).as("add the spellings of %s", flag).isNotEmpty();
    return groups;
  }

  private static Object value(String flag, String text) {
    var settings = new NodeSettings();
    settings.name = "kv1";
    var command = new CommandLine(settings);
    command.parseArgs(flag + "=" + text);
    settings.check();
    return command.getCommandSpec().findOption(flag).getValue();
  }

  @ParameterizedTest
  @MethodSource("flags")
  void theUsualSpellingsOfAValueMeanTheSame(String flag) {
    for (List<String> group : spellings(flag)) {
      assertThat(group).map(text -> value(flag, text)).containsOnly(value(flag, group.getFirst()));
    }
    assertThat(spellings(flag)).map(group -> value(flag, group.getFirst())).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @MethodSource("flagsWithoutPaths")
  void theMistakesOfAnEnvironmentFileAreRefused(String flag) {
    for (List<String> group : spellings(flag)) {
      String text = group.getFirst();
      for (String wrong :
          List.of(
              text + "\r",
              text + " # comment",
              "\"" + text + "\"",
              text + "," + text,
              "$" + text)) {
        assertThatThrownBy(() -> value(flag, wrong), "%s=%s", flag, wrong)
            .isInstanceOfAny(ParameterException.class, IllegalArgumentException.class)
            .hasMessageFindingMatch(flag + "|member name");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("flags")
  void onlyAMisspeltVariableCausesAWarning(String flag) {
    String name = "RAFT" + flag.substring(1).replace('-', '_').toUpperCase(Locale.ROOT);
    assertThat(warnings(name, "1")).isEmpty();
    for (String wrong :
        List.of(
            name + "S",
            name.substring(0, name.length() - 1),
            name.toLowerCase(Locale.ROOT),
            name.replace("RAFT_", "ETCD_"))) {
      assertThat(warnings(wrong, "hidden"))
          .singleElement()
          .asString()
          .contains(wrong)
          .doesNotContain("hidden");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RAFT", "RAFT_CLIENT", "RAFT_TLS_PEERS", "ETCD"})
  void theVariablesOfAKubernetesServiceCauseNoWarning(String service) {
    Map.of(
            "_SERVICE_HOST",
            "10.0.0.1",
            "_SERVICE_PORT",
            "80",
            "_SERVICE_PORT_CLIENT",
            "80",
            "_PORT",
            "tcp://10.0.0.1:80",
            "_PORT_80_TCP",
            "tcp://10.0.0.1:80",
            "_PORT_80_TCP_PROTO",
            "tcp",
            "_PORT_80_TCP_PORT",
            "80",
            "_PORT_53_UDP_ADDR",
            "10.0.0.1")
        .forEach((suffix, value) -> assertThat(warnings(service + suffix, value)).isEmpty());
  }

  private static List<String> warnings(String name, String value) {
    return new EnvironmentVariables(Map.of(name, value)).warnings(COMMAND);
  }
}
