package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.RealEtcd;

/** Single obstacles of a move from a real etcd, without other load. */
@Tag("etcd")
class MoveObstaclesTest {
  @FunctionalInterface
  private interface Script {
    void play(Stores stores) throws IOException, InterruptedException;
  }

  /** Plays a script on a cluster that follows. A failed run keeps its directory. */
  private static void following(
      boolean secure, List<String> etcdFlags, List<String> memberFlags, Script script)
      throws IOException, InterruptedException {
    var site = new Site(Plan.scripted(secure));
    try (var stores = new Stores(site)) {
      stores.etcd.extraFlags.addAll(etcdFlags);
      stores.members.extraFlags.addAll(memberFlags);
      stores.start();
      stores.clients.put("first");
      if (secure) {
        stores.clients.accounts.enable();
      }
      stores.follow();
      script.play(stores);
    }
    site.journal.requireNoFailure();
    site.delete();
  }

  private static void following(Script script) throws IOException, InterruptedException {
    following(false, List.of(), List.of(), script);
  }

  @Test
  void theCheckWarnsOfExactlyTheReleasesThatLetAnIntruderIn() throws Exception {
    following(
        true,
        List.of(),
        List.of(),
        stores -> {
          Endpoints etcd = stores.clients.endpoints;
          var _ = etcd.alarm(AlarmRequest.AlarmAction.ACTIVATE, AlarmType.CORRUPT);
          boolean open = stores.clients.accounts.intrude();
          var _ = etcd.alarm(AlarmRequest.AlarmAction.DEACTIVATE, AlarmType.CORRUPT);

          assertThat(stores.run(open ? 4 : 0, "check").contains("without a login")).isEqualTo(open);
        });
  }

  @Test
  void theCheckRefusesASwitchThatWouldLockOutClientsWithoutLogins() throws Exception {
    following(
        false,
        List.of(),
        List.of("--require-auth=true"),
        stores ->
            assertThat(stores.run(4, "check"))
                .contains("would lock out etcd's clients", "--access=open"));
  }

  @Test
  void v2KeysStopASwitch() throws Exception {
    assumeTrue(RealEtcd.isBefore("3.6.0"), "later releases have no v2 API");
    following(
        false,
        List.of("--enable-v2"),
        List.of(),
        stores -> {
          assertThat(stores.run(0, "check")).doesNotContain("v2 API");
          URI key =
              URI.create(
                  "http://%s:%d/v2/keys/old?value=1"
                      .formatted(stores.site.hosts.getFirst(), stores.etcd.port));
          assertThat(Http.put(key, "").statusCode()).isEqualTo(201);

          assertThat(stores.run(4, "check")).contains("keys in its v2 API");
          assertThat(stores.run(1, "switch")).contains("keys in its v2 API", "--accept-risk");
          try (var accepted = stores.members.command(List.of("--accept-risk"), "etcd", "switch")) {
            assertThat(accepted.says(Stores.STOP_ETCD)).isTrue();
          }
        });
  }

  @Test
  void noDeletionIsLostNearTheQuota() throws Exception {
    following(
        false,
        List.of("--quota-backend-bytes=3000000"),
        List.of(),
        stores -> {
          Endpoints etcd = stores.clients.endpoints;
          etcd.put("a", 850_000);
          etcd.put("b", 850_000);
          try (var command = stores.beginSwitch()) {
            boolean sealed = command.says(Stores.STOP_ETCD);
            if (sealed) {
              stores.toEtcd.partition();
              var large =
                  PutRequest.newBuilder()
                      .setKey(bytes("c"))
                      .setValue(ByteString.copyFrom(new byte[1_400_000]))
                      .build();
              assertThatThrownBy(() -> etcd.call(it -> KVGrpc.newBlockingStub(it).put(large)))
                  .isInstanceOf(StatusRuntimeException.class);
              assertThatThrownBy(() -> delete(etcd, "first"), "a deletion after the seal")
                  .hasMessageContaining("corrupt");
            } else {
              assertThat(etcd.alarms()).isEmpty();
            }
            assertThat(command.output()).contains("below its quota");
            assertThat(sealed).isEqualTo(!RealEtcd.isBefore("3.6.0"));
          }
        });
  }

  @Test
  void aSwitchThatMayLoseDeletionsDoesNotClaimOtherwise() throws Exception {
    following(
        false,
        List.of("--quota-backend-bytes=3000000"),
        List.of(),
        stores -> {
          try (var command = stores.members.command(List.of("--accept-risk"), "etcd", "switch")) {
            command.awaitOutput(Stores.STOP_ETCD);
            stores.etcd.killAll();
            assertThat(command.awaitExit(0))
                .contains(RealEtcd.isBefore("3.6.0") ? "lack any later write" : "lost nothing");
          }
        });
  }

  @Test
  void theCheckNamesTheClientsThatCannotGoOn() throws Exception {
    following(
        false,
        List.of(),
        List.of("--history-revisions=2"),
        stores -> {
          assertThat(stores.run(0, "check"))
              .contains(
                  "AutoSyncInterval",
                  stores.site.url(stores.site.hosts.getLast(), stores.toEtcd.port))
              .doesNotContain("older history");
          for (int i = 0; i < 10; i++) {
            stores.awaitCopy(stores.clients.put("busy"));
          }
          assertThat(stores.run(0, "check")).contains("from revision 10 on", "older history");
        });
  }

  @ParameterizedTest
  @CsvSource({"false, false, false", "false, true, true", "true, true, false", "true, true, true"})
  void anotherHistoryLeavesTheCopyAlone(boolean restored, boolean unseen, boolean compacted)
      throws Exception {
    following(stores -> {
      for (int i = 0; i < 70; i++) {
        stores.clients.put("key-" + i);
      }
      new Hazards(stores).replaceEtcd(restored, unseen, compacted);
      assertThat(stores.run(0, "compare")).contains("72 keys");
    });
  }

  /** The smaller deletion fits into one response of the watch, and the larger needs a snapshot. */
  @ParameterizedTest
  @ValueSource(ints = {60_000, 150_000})
  void aRangeDeletionCostsEtcdLittle(int keys) throws Exception {
    following(stores -> {
      Endpoints etcd = stores.clients.endpoints;
      for (int first = 0; first < keys; first += 125) {
        var txn = TxnRequest.newBuilder();
        for (int i = first; i < first + 125; i++) {
          txn.addSuccessBuilder()
              .getRequestPutBuilder()
              .setKey(bytes("registry/%023d".formatted(i)));
        }
        etcd.insist("a transaction", it -> KVGrpc.newBlockingStub(it).txn(txn.build()));
      }
      stores.awaitCopy(stores.clients.put("filled"));
      Duration before = stores.etcd.cpuTime();
      stores.awaitCopy(delete(etcd, "registry/"));
      stores.awaitCopy(stores.clients.put("deleted"));

      Duration used = stores.etcd.cpuTime().minus(before);
      System.out.printf(
          "move: three members of etcd used %d ms to delete %d keys and have that copied%n",
          used.toMillis(), keys);
      assertThat(used).isLessThan(Duration.ofMillis(keys / 8));
    });
  }

  @Test
  void aBacklogOfLargeValuesNeedsNoSnapshot() throws Exception {
    following(stores -> {
      stores.members.killAll();
      for (int i = 0; i < 20; i++) {
        stores.clients.endpoints.put("large", 1 << 20);
      }
      long before = snapshotsSent(stores.site);
      stores.members.startAll();
      stores.awaitCopy(stores.clients.put("next"));
      stores.awaitCopy(stores.clients.put("last"));

      assertThat(snapshotsSent(stores.site)).isPositive().isEqualTo(before);
    });
  }

  private static long snapshotsSent(Site site) throws IOException {
    return Files.readAllLines(site.log("members")).stream()
        .filter(line -> line.contains("standby: ") && line.contains("snapshot"))
        .count();
  }

  @Test
  void aProxyIsRefusedBeforeWritesStop() throws Exception {
    following(stores -> {
      String host = stores.site.hosts.getFirst();
      String address = host + ":" + FreePorts.next();
      Process proxy =
          stores.site.launch(
              "proxy",
              List.of(
                  RealEtcd.program().toString(),
                  "grpc-proxy",
                  "start",
                  "--endpoints=" + host + ":" + stores.etcd.port,
                  "--listen-addr=" + address,
                  "--advertise-client-url=" + address,
                  "--data-dir=" + stores.site.directory.resolve("proxy")));
      try {
        stores.site.run(
            Stores.etcdutl().resolveSibling("etcdctl"),
            List.of("--endpoints=" + address, "--command-timeout=40s"),
            "get",
            "first");
        var _ = stores.run(0, "follow", "--endpoints=" + address);
        stores.awaitCopy(stores.clients.put("through-the-proxy"));

        assertThat(stores.run(1, "switch")).contains(address + " is etcd's gRPC proxy");
        assertThat(stores.clients.endpoints.alarms()).isEmpty();
      } finally {
        proxy.destroyForcibly();
      }
    });
  }

  @Test
  void aWrongPasswordOrPortLeavesTheWorkingAccess() throws Exception {
    following(
        true,
        List.of(),
        List.of(),
        stores -> {
          List<String> wrongPassword =
              stores.etcd.clientFlags().stream()
                  .map(it -> it.replace(Site.ROOT_PASSWORD, "wrong"))
                  .toList();
          for (List<String> flags :
              List.of(
                  wrongPassword, stores.site.clientFlags(stores.site.hosts, FreePorts.next()))) {
            assertThat(stores.run(1, "follow", flags.toArray(String[]::new)))
                .contains("keeps the old one");
            stores.awaitCopy(stores.clients.put("still-copied"));
          }
        });
  }

  @Test
  void aForcedSwitchFinishesWhenEtcdIsLost() throws Exception {
    following(stores -> {
      stores.etcd.killAll();
      stores.awaitState(Copying.DISCONNECTED, "");
      assertThat(stores.run(0, "switch", "--force")).contains("lack any later write");
    });
  }

  @Test
  void followingAddsNoLogEntriesWhereTheyAreHarmful() throws Exception {
    assumeTrue(RealEtcd.isBefore("3.5.5") && !RealEtcd.isBefore("3.5.3"));
    following(stores -> {
      LongSupplier index =
          () ->
              stores
                  .clients
                  .endpoints
                  .call(it ->
                      MaintenanceGrpc.newBlockingStub(it)
                          .status(StatusRequest.getDefaultInstance()))
                  .getRaftIndex();
      long before = index.getAsLong();
      Thread.sleep(Duration.ofSeconds(35)); // Several polls, and one repetition of the check.
      assertThat(index.getAsLong()).isEqualTo(before);
    });
  }

  private static long delete(Endpoints etcd, String prefix) {
    var request =
        DeleteRangeRequest.newBuilder()
            .setKey(bytes(prefix))
            .setRangeEnd(bytes(prefix + "~"))
            .build();
    return etcd.stream(it -> KVGrpc.newBlockingStub(it).deleteRange(request))
        .getHeader()
        .getRevision();
  }
}
