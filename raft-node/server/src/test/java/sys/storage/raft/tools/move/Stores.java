package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.server.testing.RealEtcd;

/** The etcd and the members of one run, and what their administrator does. */
final class Stores implements Closeable {
  static final String STOP_ETCD = "stop etcd now";

  final Site site;
  final Gateway toEtcd;
  final EtcdServers etcd;
  final MemberServers members;
  final Clients clients;
  private final Closer closer = Closer.create();
  private boolean acceptsRisk;

  Stores(Site site) throws IOException {
    this.site = site;
    boolean samePort = site.plan.samePort();
    int port = samePort ? site.standardPort() : FreePorts.next();
    toEtcd = closer.register(new Gateway());
    etcd =
        closer.register(
            new EtcdServers(
                site,
                "etcd",
                RealEtcd.program(),
                port,
                Optional.of(toEtcd).filter(_ -> site.plan.gateway())));
    members = closer.register(new MemberServers(site, samePort ? port : FreePorts.next()));
    clients = closer.register(new Clients(site));
  }

  static Path etcdutl() {
    String beside = RealEtcd.program().resolveSibling("etcdutl").toString();
    Path program = Path.of(System.getProperty("etcdutl.bin", beside));
    assertThat(program).as("etcdutl; set ETCDUTL if it is not beside etcd").isExecutable();
    return program;
  }

  void start() throws IOException {
    etcd.startAll();
    clients.endpoints.leadTo(etcd);
    clients.endpoints.awaitEach();
    members.startAll();
    members.command("voters", "--create").complete();
  }

  void follow() {
    members.command(etcd.clientFlags(), "etcd", "follow").complete();
  }

  void awaitCopy(long revision) {
    site.journal.waitFor(
        "revision %d in the copy".formatted(revision), () -> copiedRevision() >= revision);
  }

  long copiedRevision() {
    return EtcdRevisions.toEtcd(members.leader().revision());
  }

  void awaitState(String state, String text) {
    site.journal.waitFor(
        "the state %s (%s)".formatted(state, text),
        () ->
            members
                .standby()
                .copying()
                .filter(it -> it.state().equals(state) && it.message().contains(text))
                .isPresent());
  }

  /** Starts a switch, and accepts the risk only where etcd's release has the known hole. */
  RunningCommand beginSwitch() throws IOException {
    clients.endpoints.awaitEach();
    RunningCommand command =
        members.command(acceptsRisk ? List.of("--accept-risk") : List.of(), "etcd", "switch");
    if (acceptsRisk
        || !site.plan.secure()
        || !RealEtcd.isBefore("3.5.36")
        || command.says("the switch has begun")) {
      return command;
    }
    try (command) {
      assertThat(command.awaitExit(1)).contains("without a login", "3.5.36", "snapshot file");
    }
    assertThat(clients.endpoints.alarms()).isEmpty();
    acceptsRisk = true;
    return beginSwitch();
  }

  boolean hasAcceptedRisk() {
    return acceptsRisk;
  }

  /** Runs a subcommand of {@code raft-node etcd} to its end, and returns its output. */
  String run(int exitCode, String subcommand, String... flags) {
    try (var command = members.command(List.of(flags), "etcd", subcommand)) {
      return command.awaitExit(exitCode);
    }
  }

  /** Confirms the question that the status shows, which must have this subject. */
  void confirm(String subject) {
    String status = run(0, "status");
    Matcher code = Pattern.compile("confirmation: (" + subject + "-\\w+)").matcher(status);
    assertThat(code.find()).as("whether the status asks about %s:%n%s", subject, status).isTrue();
    var _ = run(0, "confirm", "--code=" + code.group(1));
  }

  @Override
  public void close() throws IOException {
    closer.close();
  }
}
