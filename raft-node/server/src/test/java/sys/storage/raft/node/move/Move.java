package sys.storage.raft.node.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.node.testing.RealEtcd;

/** One run: the steps of docs/use/moving-from-etcd.md, there and back. */
final class Move {
  /** A key that is written once, while the members follow. */
  static final String MARKER = "written-while-following";

  private static final String STOP_ETCD = "stop etcd now";

  private final Site site;
  private final Path etcdutl = etcdutl();
  private final EtcdServers etcd;
  private final EtcdServers restored;
  private final MemberServers members;
  private final Clients clients;
  private final Faults faults;
  private final Random random;

  private Move(Site site, Closer closer) throws IOException {
    this.site = site;
    boolean samePort = site.plan.samePort();
    int port = samePort ? site.standardPort() : FreePorts.next();
    etcd = closer.register(new EtcdServers(site, "etcd", RealEtcd.program(), port));
    // A data directory needs the etcd of the release that has restored it.
    Path next = etcdutl.resolveSibling("etcd");
    restored = closer.register(new EtcdServers(site, "restored", next, FreePorts.next()));
    members = closer.register(new MemberServers(site, samePort ? port : FreePorts.next()));
    clients = closer.register(new Clients(site));
    faults = new Faults(site, etcd, members, clients);
    random = site.plan.random("steps");
  }

  /** Returns a summary. A failed run keeps its directory. */
  static String run(Site site) throws IOException, InterruptedException {
    site.journal.note(site.plan.toString());
    String summary;
    try (var closer = Closer.create()) {
      summary = new Move(site, closer).thereAndBack();
    }
    site.delete();
    return summary;
  }

  private String thereAndBack() throws IOException, InterruptedException {
    try {
      follow();
      if (site.plan.undo()) {
        switchAndUndo();
      }
      switchOver();
      members.requireNoRepair();
      moveBack();
      site.journal.requireNoFailure();
      return clients.summary();
    } catch (AssertionError | IOException | RuntimeException failure) {
      throw explained(failure);
    }
  }

  private void follow() throws IOException, InterruptedException {
    etcd.startAll();
    clients.endpoints.leadTo(etcd);
    clients.endpoints.awaitEach();
    members.startAll();
    members.command("voters", "--create").complete();
    clients.start();
    clients.awaitWrites(30);
    try (var command = members.command(etcd.clientFlags(), "etcd", "follow")) {
      // A member that does not follow yet would take the port of a restarting etcd.
      if (!site.plan.samePort()) {
        faults.perhapsStrike();
      }
      command.awaitSuccess();
    }
    clients.put(MARKER);
    faults.whileFollowing();
    clients.awaitWrites(15);
    // The status gives up after 10 s, and killed members may need longer on a busy machine.
    site.journal.waitFor("all members", () -> members.statuses().size() == site.hosts.size());
    // A member that was down during the first command has no access, and the user is told to repeat
    // it.
    if (members.statuses().stream()
        .anyMatch(it -> it.standby().flatMap(StandbyStatus::accessVersion).isEmpty())) {
      members.command(etcd.clientFlags(), "etcd", "follow").complete();
    }
    site.journal.waitFor(
        "a leader that follows etcd",
        () ->
            members
                .standby()
                .copying()
                .filter(it -> it.state().equals(StandbyStatus.Copying.FOLLOWING))
                .isPresent());
    members.command("etcd", "status").complete();
    members.command("etcd", "compare").complete();
  }

  private void switchAndUndo() throws IOException, InterruptedException {
    try (var command = members.command("etcd", "switch")) {
      awaitPromoting();
      if (random.nextBoolean()) {
        command.awaitOutput(STOP_ETCD);
      }
      faults.pause();
    }
    try (var command = members.command("etcd", "undo")) {
      faults.perhapsStrike();
      command.awaitSuccess();
    }
    clients.awaitWrites(15);
  }

  private void switchOver() throws IOException, InterruptedException {
    clients.leases.grantWithoutKeys();
    if (random.nextBoolean()) {
      clients.changeUsers();
    }
    if (random.nextInt(4) == 0) {
      try (var _ = members.command("etcd", "switch")) {
        awaitPromoting();
      }
    }
    try (var command = members.command("etcd", "switch")) {
      awaitPromoting();
      faults.strike();
      command.awaitOutput(STOP_ETCD);
      faults.perhapsStrike();
      stopEtcd();
      if (!site.plan.samePort()) {
        clients.endpoints.leadTo(members);
      }
      faults.duringTakeOver();
      command.awaitSuccess();
    }
    clients.awaitWrites(25);
    clients.stopWriters();
    clients.verify();
    clients.verifyOldWatch();
  }

  private void awaitPromoting() {
    site.journal.waitFor(
        "the start of the switch", () -> members.standby().role().equals(StandbyStatus.PROMOTING));
  }

  private void stopEtcd() throws IOException, InterruptedException {
    // A member of etcd that is still starting would rightly count as stopped.
    clients.endpoints.awaitEach();
    for (String host : site.hosts) {
      faults.pause();
      assertThat(members.standby().role())
          .as("the members' role while etcd answers at %s", host)
          .isEqualTo(StandbyStatus.PROMOTING);
      etcd.kill(host);
    }
  }

  private void moveBack() throws IOException {
    String snapshot = site.directory.resolve("members.snapshot").toString();
    Path file = site.directory.resolve("etcd.db");
    List<String> leader = site.clientFlags(List.of(members.leader().member().name()), members.port);
    site.run(etcdutl.resolveSibling("etcdctl"), leader, "snapshot", "save", snapshot);
    new RunningCommand(site.journal, List.of("export"), List.of(snapshot, file.toString()))
        .complete();
    restored.restore(etcdutl, file);
    restored.startAll();
    clients.endpoints.leadTo(restored);
    clients.endpoints.awaitEach();
    members.command(restored.clientFlags(), "etcd", "compare").complete();
    members.killAll();
    clients.startWriters();
    clients.awaitWrites(20);
    clients.stopWriters();
    clients.verify();
    clients.leases.passLockOn();
  }

  private AssertionError explained(Throwable failure) throws IOException {
    site.journal.note("FAILED. The clients' errors so far: " + clients.endpoints.errors());
    for (NodeStatus it : members.statuses()) {
      site.journal.note(
          "%s is %s at revision %d: %s"
              .formatted(it.member().name(), it.role(), it.revision(), it.standby()));
    }
    return new AssertionError(
        "%s%n%n%s%nLogs and data: %s%nRepeat: make test-move ETCD_BIN='%s' ETCDUTL='%s' SEED=%d"
            .formatted(
                failure.getMessage(),
                site.journal.read(),
                site.directory,
                RealEtcd.program(),
                etcdutl,
                site.plan.seed()),
        failure);
  }

  private static Path etcdutl() {
    String beside = RealEtcd.program().resolveSibling("etcdutl").toString();
    Path program = Path.of(System.getProperty("etcdutl.bin", beside));
    assertThat(program).as("etcdutl; set ETCDUTL if it is not beside etcd").isExecutable();
    return program;
  }
}
