package sys.storage.harness.lab.members.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;

/** One member outside Kubernetes, with the flags and variables of an example, on free ports. */
final class Server implements AutoCloseable {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Pattern VARIABLE = Pattern.compile("\\b(RAFT_[A-Z_]+)");
  private static final Pattern FLAG = Pattern.compile("--([a-z-]+)=(\\S+)");

  /** The settings that say where a member runs, and not who may use it. */
  private static final Pattern OF_PLACE =
      Pattern.compile("RAFT_(NAME|DATA_DIR|PEER_HOST|ADVERTISE_.*|HEAP|DIRECT_MEMORY|ELECTION_.*)");

  private final Ports ports = Ports.free();
  private final Path directory;
  private final Map<String, String> variables = new HashMap<>();
  private final List<Process> started = new ArrayList<>();

  Server(Path directory) {
    this.directory = directory;
    variables.putAll(
        Map.of(
            "RAFT_NAME", "localhost",
            "RAFT_DATA_DIR", directory.resolve("data").toString(),
            "RAFT_CLIENT_PORT", "" + ports.client(),
            "RAFT_ETCD_PORT", "" + ports.etcd(),
            "RAFT_ADMIN_PORT", "" + ports.admin(),
            "RAFT_PEER_PORT", "" + ports.peer()));
  }

  Ports ports() {
    return ports;
  }

  /**
   * Takes over the settings in an example's text. Files and passwords get contents of their own.
   */
  Server like(String example) throws IOException {
    var settings = new HashMap<String, String>();
    VARIABLE.matcher(example).results().forEach(it -> settings.put(it.group(1), "true"));
    FLAG.matcher(example)
        .results()
        .forEach(it ->
            settings.put(
                "RAFT_" + it.group(1).toUpperCase(Locale.ROOT).replace('-', '_'), it.group(2)));
    settings.keySet().removeIf(OF_PLACE.asMatchPredicate().or("RAFT_PULL"::equals));
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      variables.put(
          setting.getKey(),
          switch (setting.getKey()) {
            case "RAFT_ROOT_PASSWORD" -> "a password";
            case "RAFT_ROOT_PASSWORD_FILE" -> file("password", "a password");
            case "RAFT_ADMIN_SECRETS" -> file("secrets", "0123456789abcdef");
            case "RAFT_TLS_DIR" ->
                certificates(example.contains("echo required > tls/client-certificates"));
            case String _ -> setting.getValue();
          });
    }
    return this;
  }

  private String file(String name, String line) throws IOException {
    return Files.writeString(directory.resolve(name), line + "\n").toString();
  }

  private String certificates(boolean ofClients) throws IOException {
    Path tls = LoopbackCertificate.write(directory.resolve("tls"), TlsMode.REQUIRED).directory();
    if (ofClients) {
      var _ = file("tls/" + TlsFiles.CLIENT_CERTIFICATES, TlsFiles.REQUIRED);
    }
    return tls.toString();
  }

  /** Starts the member, creates its cluster, and waits until it is ready. */
  Server start(String... flags) throws IOException {
    Process member = run(flags);
    await("the start")
        .atMost(LIMIT)
        .until(() -> !member.isAlive() || output().contains(" listens on "));
    assertThat(member.isAlive()).as(output()).isTrue();
    assertThat(exitCode("voters", "--create", "localhost")).as(output()).isZero();
    await("the member is ready").atMost(LIMIT).until(() -> exitCode("health") == 0);
    return this;
  }

  int exitCode(String... arguments) throws IOException {
    Process command = run(arguments);
    await("the end of the command").atMost(LIMIT).until(() -> !command.isAlive());
    return command.exitValue();
  }

  private Process run(String... arguments) throws IOException {
    var command = new ArrayList<>(List.of(ROOT.resolve("bin/raft-node").toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = MemberLauncher.process(command, directory.resolve("output"));
    builder.environment().putAll(variables);
    started.add(builder.start());
    return started.getLast();
  }

  String output() throws IOException {
    return Files.readString(directory.resolve("output"));
  }

  @Override
  public void close() {
    started.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
