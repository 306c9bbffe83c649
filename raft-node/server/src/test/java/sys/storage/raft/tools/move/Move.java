package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.server.testing.RealEtcd;

/** One run: the steps of docs/use/moving-from-etcd.md, there and back. */
final class Move {
  /** A key that is written once, while the members follow. */
  static final String MARKER = "written-while-following";

  private final Site site;
  private final Path etcdutl = Stores.etcdutl();
  private final Stores stores;
  private final Hazards hazards;
  private final Gateway service;
  private final EtcdServers etcd;
  private final EtcdServers restored;
  private final MemberServers members;
  private final Clients clients;
  private final Faults faults;
  private final Random random;

  private Move(Site site, Closer closer) throws IOException {
    this.site = site;
    stores = closer.register(new Stores(site));
    etcd = stores.etcd;
    // A data directory needs the etcd of the release that has restored it.
    Path next = etcdutl.resolveSibling("etcd");
    restored =
        closer.register(
            new EtcdServers(site, "restored", next, FreePorts.next(), Optional.empty()));
    members = stores.members;
    // Restarts must also begin at a snapshot that was taken while following.
    members.extraFlags.add("--snapshot-interval=4s");
    // The members' own limits must not cost etcd's clients their history.
    members.extraFlags.addAll(List.of("--history-revisions=20", "--history-retention=1s"));
    clients = stores.clients;
    service = closer.register(new Gateway());
    hazards = new Hazards(stores);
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
      if (site.plan.restoresEtcd()) {
        hazards.replaceEtcd();
      }
      if (site.plan.secure()) {
        hazards.changeAccounts();
      }
      if (site.plan.raisesOtherAlarm()) {
        hazards.raiseOtherAlarm();
      }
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
    stores.start();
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
      stores.follow();
    }
    stores.awaitState(StandbyStatus.Copying.FOLLOWING, "");
    members.command("etcd", "status").complete();
    members.command("etcd", "compare").complete();
  }

  private void switchAndUndo() throws IOException, InterruptedException {
    try (var command = stores.beginSwitch()) {
      awaitPromoting();
      if (random.nextBoolean()) {
        command.awaitOutput(Stores.STOP_ETCD);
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
    clients.stopCompacting();
    service.leadTo(etcd);
    // Go's client gives up a watch if it has to log in during an election of etcd, so it uses the
    // member that stops last.
    faults.spareLastHost();
    try (var go =
        new GoClients(
            site,
            List.of(site.hosts.getLast()),
            service.port,
            2,
            Patience.stretched(Duration.ofMinutes(2)))) {
      go.awaitReady();
      clients.awaitWrites(25);
      takeOver();
      site.journal.note(go.verify());
    }
    if (site.plan.partitions() && !site.plan.samePort()) {
      hazards.reviveEtcd();
    }
    clients.awaitWrites(25);
    clients.stopWriters();
    clients.verify();
    clients.verifyOldWatch();
  }

  private void takeOver() throws IOException, InterruptedException {
    if (random.nextInt(4) == 0) {
      try (var _ = stores.beginSwitch()) {
        awaitPromoting();
      }
    }
    try (var command = stores.beginSwitch()) {
      awaitPromoting();
      faults.strike();
      command.awaitOutput(Stores.STOP_ETCD);
      faults.perhapsStrike();
      clients.endpoints.awaitEach();
      if (site.plan.partitions()) {
        hazards.partition();
      }
      stopEtcd();
      service.close();
      if (!site.plan.samePort()) {
        clients.endpoints.leadTo(members);
      }
      faults.duringTakeOver();
      // A login that the kill of a member interrupts would end the Go client's watches, as it does
      // with etcd.
      site.journal.waitFor(
          "a leader that all members know",
          () ->
              members.statuses().stream().filter(it -> it.leader().isPresent()).count()
                  == site.hosts.size());
      service.leadTo(members);
      if (site.plan.partitions()) {
        stores.awaitState(StandbyStatus.Copying.FOLLOWING, "confirm the shutdown");
        stores.confirm("shutdown");
      }
      assertThat(command.awaitExit(0)).contains("lost nothing");
    }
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
    List<String> arguments = List.of("--writers-stopped", snapshot, file.toString());
    new RunningCommand(site.journal, List.of("export"), arguments).complete();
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
}
