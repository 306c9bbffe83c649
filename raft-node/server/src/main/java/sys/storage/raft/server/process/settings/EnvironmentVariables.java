package sys.storage.raft.server.process.settings;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.engine.admin.problem.Printable;

/** Tells a command's variables from misspelt ones, and from those that Kubernetes adds to a pod. */
public final class EnvironmentVariables {

  private static final Pattern DECLARATION =
      Pattern.compile("\\$\\{env:(?<name>\\w+)(:-(?<default>.*))?}");

  /** The variables that the scripts in {@code bin} read, and root's password. */
  private static final List<String> WITHOUT_FLAG =
      List.of(
          RootPassword.VARIABLE,
          "RAFT_HEAP",
          "RAFT_DIRECT_MEMORY",
          "RAFT_CLASSPATH",
          "RAFT_JAVA_HOME",
          "RAFT_JDK_DOWNLOAD",
          "RAFT_JDK_MIRROR",
          "RAFT_JDK_SHA256");

  private static final Pattern MEANT_FOR_MEMBER =
      Pattern.compile("(?i)(RAFT_(?!OPERATOR_)|ETCD_).*");
  private static final Pattern ABOUT_TLS =
      Pattern.compile("(?i).*_(TLS|SSL|CERT\\w*|CA|KEY)(_.*)?");

  /** Matches NAME=VALUE of the variables that the kubelet sets for each Service of a namespace. */
  private static final Pattern OF_SERVICE =
      Pattern.compile(
          "\\w+_(SERVICE_HOST=|SERVICE_PORT\\w*=|PORT_\\d+_(TCP|UDP|SCTP)\\w*=|PORT=(tcp|udp|sctp)://).*");

  private final SortedMap<String, String> values;

  public EnvironmentVariables(Map<String, String> values) {
    this.values = new TreeMap<>(values);
  }

  /**
   * Keeps an option's default if its variable comes from a Service: {@code raft-client} sets {@code
   * RAFT_CLIENT_PORT=tcp://…}.
   */
  public void ignoreServices(CommandLine program) {
    var defaults = new IdentityHashMap<ArgSpec, String>();
    optionsOf(program.getCommandSpec())
        .forEach(option ->
            declaration(option)
                .filter(it -> isOfService(it.group("name")))
                .ifPresent(it -> defaults.put(option, it.group("default"))));
    program.setDefaultValueProvider(defaults::get);
  }

  /** Whether the variable of an option has a value. */
  public boolean sets(OptionSpec option) {
    return declaration(option)
        .map(it -> it.group("name"))
        .filter(name -> values.containsKey(name) && !isOfService(name))
        .isPresent();
  }

  /**
   * Refuses a variable whose name has kept the byte-order mark of its file. Its default, such as
   * another data directory, would apply in silence.
   */
  public void checkNames() {
    for (String name : values.keySet()) {
      if (name.startsWith("\uFEFFRAFT_")) {
        throw new IllegalArgumentException(
            "the variable %s begins with a byte-order mark: save its file as UTF-8 without one"
                .formatted(name));
      }
    }
  }

  /** Returns a warning for each ignored variable. Values are left out, as they may be secrets. */
  public List<String> warnings(CommandSpec command) {
    List<String> known = Stream.concat(WITHOUT_FLAG.stream(), variablesOf(command)).toList();
    return values.keySet().stream()
        .filter(MEANT_FOR_MEMBER.asMatchPredicate())
        .filter(name -> !known.contains(name) && !isOfService(name))
        .map(name ->
            "the variable %s is unknown and has no effect: %s"
                .formatted(Printable.of(name), advice(name)))
        .toList();
  }

  private static String advice(String name) {
    return ABOUT_TLS.matcher(name).matches()
        ? "TLS and client certificates are configured by the files in RAFT_TLS_DIR; see raft-node --help"
        : "raft-node --help lists the variables";
  }

  private boolean isOfService(String name) {
    return OF_SERVICE.matcher(name + "=" + values.getOrDefault(name, "")).matches();
  }

  private static Stream<String> variablesOf(CommandSpec command) {
    return optionsOf(command)
        .flatMap(option -> declaration(option).stream())
        .map(it -> it.group("name"));
  }

  private static Stream<OptionSpec> optionsOf(CommandSpec command) {
    return Stream.concat(
        command.options().stream(),
        command.subcommands().values().stream().flatMap(it -> optionsOf(it.getCommandSpec())));
  }

  private static Optional<Matcher> declaration(ArgSpec option) {
    return Optional.ofNullable(option.defaultValueString())
        .map(DECLARATION::matcher)
        .filter(Matcher::matches);
  }
}
