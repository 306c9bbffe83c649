package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.etcd.api.AlarmRequest.AlarmAction;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.server.testing.RealEtcd;

/** Events in which etcd looks stopped, fenced or unchanged although it is not. */
final class Hazards {
  /** Outlasts every timeout of a call to etcd. */
  private static final Duration PARTITION = Duration.ofSeconds(12);

  private final Stores stores;
  private final Site site;
  private final MemberServers members;
  private final Clients clients;
  private final Random random;

  Hazards(Stores stores) {
    this.stores = stores;
    site = stores.site;
    members = stores.members;
    clients = stores.clients;
    random = site.plan.random("hazards");
  }

  /** Adds a user under the alarm: without a login if etcd allows it, and otherwise as root. */
  void changeAccounts() throws IOException {
    try (var command = stores.beginSwitch()) {
      command.awaitOutput(Stores.STOP_ETCD);
    }
    if (random.nextBoolean()) {
      members.killAll();
    }
    if (clients.accounts.intrude()) {
      assertThat(stores.hasAcceptedRisk())
          .withFailMessage(
              "a caller without a login has added a user, and nobody accepted that risk")
          .isTrue();
    } else {
      clients.accounts.addIntruderAsRoot();
    }
    members.startAll();
    stores.awaitState(Copying.REFUSED, Accounts.INTRUDER);
    var _ = stores.run(0, "undo");
    restartMembers();
    stores.awaitState(Copying.REFUSED, Accounts.INTRUDER);
    clients.accounts.removeIntruder();
    stores.confirm("accounts");
  }

  /** Raises another alarm after the seal, which must end the attempt. */
  void raiseOtherAlarm() throws IOException {
    AlarmType type = random.nextInt(4) == 0 ? AlarmType.CORRUPT : AlarmType.NOSPACE;
    try (var command = stores.beginSwitch()) {
      command.awaitOutput(Stores.STOP_ETCD);
    }
    long attempt = members.standby().roleVersion();
    var _ = clients.endpoints.alarm(AlarmAction.ACTIVATE, type);
    site.journal.waitFor(
        "the end of the attempt after " + type, () -> members.standby().roleVersion() > attempt);
    assertThat(stores.run(1, "undo")).contains("because of the alarm " + type);
    var _ = clients.endpoints.alarm(AlarmAction.DEACTIVATE, type);
    stores.awaitState(Copying.FOLLOWING, "");
  }

  /** Hides a running etcd from the members, which must go on waiting. */
  void partition() throws InterruptedException {
    site.journal.note("cutting the members off from etcd");
    stores.toEtcd.partition();
    Thread.sleep(PARTITION);
    assertThat(members.standby().role())
        .as("the members' role while etcd still renews its locks")
        .isEqualTo(StandbyStatus.PROMOTING);
  }

  /** Ends the partition after the take-over, and starts etcd again. */
  void reviveEtcd() throws IOException {
    stores.toEtcd.heal();
    stores.etcd.startAll();
    site.journal.waitFor(
        "a warning of etcd", () -> stores.run(0, "status").contains("the replaced etcd answers"));
    stores.etcd.killAll();
  }

  void replaceEtcd() throws IOException {
    replaceEtcd(random.nextBoolean(), random.nextBoolean(), random.nextBoolean());
  }

  /**
   * Puts an etcd with another history in etcd's place, lets it pass the copy's revision, and then
   * brings the right one back.
   *
   * @param restored whether it starts from an older snapshot, instead of empty
   * @param unseen whether the members are down until it has passed the copy
   */
  void replaceEtcd(boolean restored, boolean unseen, boolean compacted) throws IOException {
    site.journal.note(
        "replacing etcd: restored %b, unseen %b, compacted %b"
            .formatted(restored, unseen, compacted));
    Path etcdutl = Stores.etcdutl();
    Path file = site.directory.resolve("older.db");
    site.run(
        etcdutl.resolveSibling("etcdctl"),
        site.clientFlags(site.hosts.subList(0, 1), stores.etcd.port),
        "snapshot",
        "save",
        file.toString());
    stores.awaitCopy(clients.put("after-the-snapshot"));
    stores.etcd.killAll();
    stores.awaitState(Copying.DISCONNECTED, "");
    long copied = stores.copiedRevision();
    if (unseen) {
      members.killAll();
    }
    try (var twin =
            stores.etcd.twin(restored ? etcdutl.resolveSibling("etcd") : RealEtcd.program());
        var writer = new Endpoints(site)) {
      if (restored) {
        twin.restore(etcdutl, file);
      }
      if (restored && site.plan.secure()) {
        writer.logInAsRoot();
      }
      twin.startAll();
      writer.leadTo(twin);
      if (!unseen) {
        stores.awaitState(Copying.REFUSED, "");
      }
      writePast(writer, copied, compacted);
      restartMembers();
      site.journal.waitFor(
          "the leader's verdict",
          () ->
              stores.copiedRevision() > copied
                  || members
                      .standby()
                      .copying()
                      .filter(it -> it.state().equals(Copying.REFUSED))
                      .isPresent());
      assertThat(stores.copiedRevision()).as("the revision of the last copy").isEqualTo(copied);
    }
    stores.etcd.startAll();
    clients.endpoints.awaitEach();
    stores.confirm("history");
  }

  private static void writePast(Endpoints writer, long revision, boolean compacted) {
    long reached = 0;
    while (reached < revision + 3) {
      reached = writer.put("heartbeat", 0);
    }
    if (compacted) {
      var request = CompactionRequest.newBuilder().setRevision(reached).build();
      writer.insist("a compaction", it -> KVGrpc.newBlockingStub(it).compact(request));
    }
  }

  private void restartMembers() throws IOException {
    members.killAll();
    members.startAll();
  }
}
