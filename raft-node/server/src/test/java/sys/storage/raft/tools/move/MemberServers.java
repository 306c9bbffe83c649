package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.process.HostTemplatePeerAddresses;
import sys.storage.raft.server.process.NodeProcess;
import sys.storage.raft.server.process.host.HealthCheck;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.process.telemetry.LogSetup;

/**
 * Three members. One that runs in this JVM is "killed" by closing it without a drain or a handover.
 * Unlike {@code kill -9}, that lets a write to its disk finish.
 */
final class MemberServers extends Servers {
  private final MemberLauncher launcher = MemberLauncher.onFreePorts();
  private final long electionMillis =
      Math.min(2_000, Patience.stretched(Duration.ofMillis(400)).toMillis());
  private final HttpClient http;

  MemberServers(Site site, int port) throws IOException {
    super(site, "member", port);
    http = site.newHttpClient();
    logTo(site.log("members"));
  }

  /** Starts a command of {@code raft-node} that calls the admin ports. */
  RunningCommand command(List<String> flags, String... words) {
    return new RunningCommand(
        site.journal,
        List.of(words),
        Stream.of(flags, List.of("--admin-port=" + launcher.adminPort()), tlsFlags(), site.hosts)
            .flatMap(List::stream)
            .toList());
  }

  RunningCommand command(String... words) {
    return command(List.of(), words);
  }

  List<NodeStatus> statuses() {
    var statuses = new ArrayList<NodeStatus>();
    for (String host : site.hosts) {
      var admin =
          new AdminClient(
              http,
              URI.create(site.url(host, launcher.adminPort())),
              Duration.ofSeconds(10),
              AdminSecrets.NONE);
      if (admin.status(false) instanceof Answer.Ok<NodeStatus>(var status)) {
        statuses.add(status);
      }
    }
    return statuses;
  }

  void awaitReady(String host) {
    site.journal.waitFor(
        "the readiness of " + host,
        () ->
            HealthCheck.run(host, launcher.clientPort(), new PrintWriter(Writer.nullWriter()))
                == 0);
  }

  NodeStatus leader() {
    return await("a leader of the members")
        .until(
            () ->
                statuses().stream()
                    .filter(it -> it.leader().equals(Optional.of(it.member())))
                    .max(Comparator.comparingLong(NodeStatus::term)),
            Optional::isPresent)
        .orElseThrow();
  }

  StandbyStatus standby() {
    return leader().standby().orElse(StandbyStatus.ORDINARY);
  }

  /** Members replace a wrong copy by themselves, which would hide its cause from the clients. */
  void requireNoRepair() throws IOException {
    try (var logs = Files.newDirectoryStream(site.directory, "member*.log")) {
      for (Path log : logs) {
        assertThat(Files.readAllLines(log))
            .filteredOn(line -> line.contains("the copy of etcd is in doubt"))
            .as("the repairs in %s", log)
            .isEmpty();
      }
    }
  }

  @Override
  Closeable start(String host) throws IOException {
    var flags = new ArrayList<>(launcher.flags(host, host, dataDirectory(host)));
    flags.addAll(tlsFlags());
    flags.add("--etcd-port=" + port);
    flags.add("--election-timeout-millis=" + electionMillis);
    flags.addAll(extraFlags);
    if (site.plan.processes()) {
      return spawn(host, Site.PROJECT.resolve("bin/raft-node"), flags);
    }
    var settings = CommandLine.populateCommand(new NodeSettings(), flags.toArray(String[]::new));
    NodeProcess member =
        NodeProcess.start(
            settings,
            MemberOptions.of(electionMillis, settings.snapshotInterval, settings.historyRevisions),
            new HostTemplatePeerAddresses(
                PeerHosts.parse(settings.peerHost),
                launcher.clientPort(),
                launcher.peerPort(),
                launcher.adminPort(),
                port),
            new FailRun(site.journal),
            () -> false);
    return member::close;
  }

  private List<String> tlsFlags() {
    return site.plan.secure() ? List.of("--tls-dir=" + site.tls) : List.of();
  }

  private static void logTo(Path file) {
    LogSetup.configure("info", "text");
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    var encoder = new PatternLayoutEncoder();
    encoder.setContext(root.getLoggerContext());
    encoder.setPattern("%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n");
    encoder.start();
    var appender = new FileAppender<ILoggingEvent>();
    appender.setContext(root.getLoggerContext());
    appender.setFile(file.toString());
    appender.setEncoder(encoder);
    appender.start();
    root.detachAndStopAllAppenders();
    root.addAppender(appender);
  }

  @Override
  public void close() throws IOException {
    http.shutdownNow();
    super.close();
    LogSetup.configure("warn", "text");
  }

  private record FailRun(Journal journal) implements FatalErrorHandler {
    @Override
    public void storageFailed(Throwable cause) {
      journal.fail(cause);
    }

    @Override
    public void restartAs(String role) {
      journal.fail(new AssertionError("a member wants to restart as " + role));
    }

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      journal.fail(cause);
    }

    @Override
    public void invariantViolated(Throwable cause) {
      journal.fail(cause);
    }
  }
}
