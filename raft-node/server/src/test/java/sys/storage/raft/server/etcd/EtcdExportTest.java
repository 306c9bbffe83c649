package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/** A real etcd, 3.4 or later, is restored from an export, and must answer as the member does. */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EtcdExportTest {
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0")).build();
  private static final Pattern FIRST_WATCHED = Pattern.compile("resume from revision (\\d+)");

  private final Closer closer = Closer.create();
  private final Path directory;
  private final TestNode member;
  private final EtcdClient ours;

  private record Restored(RealEtcd server, String address, EtcdClient client, long firstWatched) {}

  EtcdExportTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    var cluster = new TestCluster(directory, TestNode.options(256 << 20));
    closer.register(cluster::close);
    cluster.growWithEtcd(1);
    member = cluster.leader();
    ours = connect(member.etcd());
  }

  @AfterEach
  void stop() throws IOException {
    closer.close();
  }

  private EtcdClient connect(String address) {
    var client = new EtcdClient(address);
    closer.register(client::close);
    return client;
  }

  private String run(int exitCode, Path program, String... arguments) throws Exception {
    Path log = directory.resolve("command.log");
    var command = new ProcessBuilder(program.toString());
    command.command().addAll(List.of(arguments));
    int code =
        command
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    String output = Files.readString(log);
    assertThat(code).as("%s: %s", command.command(), output).isEqualTo(exitCode);
    return output;
  }

  private String etcdctl(int exitCode, String address, String words) throws Exception {
    String line = "--dial-timeout=1m --command-timeout=1m --endpoints=" + address + " " + words;
    return run(exitCode, RealEtcd.program().resolveSibling("etcdctl"), line.split(" ", -1));
  }

  /** Returns etcdutl, or the etcdctl of a release before 3.6, which has the same commands. */
  private Path restorer() throws Exception {
    Path etcdutl = RealEtcd.program().resolveSibling("etcdutl");
    if (Files.exists(etcdutl)) {
      return etcdutl;
    }
    Path etcdctl = etcdutl.resolveSibling("etcdctl");
    assumeTrue(
        run(0, etcdctl, "version").matches("(?s).*version: 3\\.[45]\\..*"),
        etcdutl + " is missing");
    return etcdctl;
  }

  private Restored moveBack() throws Exception {
    etcdctl(0, member.etcd(), "snapshot save saved");
    return exportAndRestore(true);
  }

  private Restored exportAndRestore(boolean writersStopped) throws Exception {
    String said =
        run(
            0,
            Path.of(System.getProperty("java.home"), "bin", "java"),
            "-Xmx24m",
            "-XX:MaxDirectMemorySize=8m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "export",
            "--writers-stopped=" + writersStopped,
            "saved",
            "etcd.db");
    Path tool = restorer();
    run(0, tool, "snapshot", "status", "etcd.db"); // This runs bbolt's check of all pages.
    run(0, tool, "snapshot", "restore", "etcd.db", "--data-dir=etcd-default");
    RealEtcd etcd = RealEtcd.start(directory);
    closer.register(etcd::close);
    long first =
        Long.parseLong(FIRST_WATCHED.matcher(said).results().findFirst().orElseThrow().group(1));
    return new Restored(etcd, etcd.address(), connect(etcd.address()), first);
  }

  private static Inbox<WatchResponse> watch(EtcdClient client, long from) throws Exception {
    var inbox = new Inbox<WatchResponse>();
    var all = WatchCreateRequest.newBuilder().setKey(ALL.getKey()).setRangeEnd(ALL.getRangeEnd());
    WatchGrpc.newStub(client.channel())
        .withWaitForReady()
        .watch(inbox)
        .onNext(WatchRequest.newBuilder().setCreateRequest(all.setStartRevision(from)).build());
    assertThat(inbox.next().getCreated()).isTrue();
    return inbox;
  }

  /** Writes one more key, and returns the events up to that write. */
  private static List<Event> events(EtcdClient client, long from) throws Exception {
    Inbox<WatchResponse> inbox = watch(client, from);
    long last = client.put("last", "");
    var events = new ArrayList<Event>();
    while (events.isEmpty() || events.getLast().getKv().getModRevision() < last) {
      WatchResponse response = inbox.next();
      assertThat(response.getCanceled()).as("%s", response).isFalse();
      events.addAll(response.getEventsList());
    }
    return events;
  }

  @Test
  void etcdHasTheSameHistoryAndCancelsOlderWatches() throws Exception {
    var requests = new EtcdRequests(new Random(Long.getLong("etcd.seed", 1)));
    ours.put("compacted", "1");
    ours.keys.compact(
        CompactionRequest.newBuilder().setRevision(ours.put("compacted", "2")).build());
    for (int i = 0; i < 1_000; i++) {
      var request = requests.next();
      if ((i < 500 || !(request instanceof CompactionRequest))
          && ours.answer(request) instanceof PutResponse put) {
        requests.seen(put.getHeader().getRevision());
      }
    }
    long newest = ours.keys.range(ALL).getHeader().getRevision();

    Restored etcd = moveBack();

    assertThat(newest - etcd.firstWatched).isGreaterThan(50);
    for (long revision = etcd.firstWatched; revision <= newest; revision++) {
      RangeRequest then = ALL.toBuilder().setRevision(revision).build();
      assertThat(etcd.client.answer(then)).isEqualTo(ours.answer(then));
    }
    assertThat(events(etcd.client, etcd.firstWatched)).isEqualTo(events(ours, etcd.firstWatched));
    assertThat(watch(etcd.client, etcd.firstWatched - 1).next().getCompactRevision())
        .isEqualTo(etcd.firstWatched);
  }

  @Test
  void aWatchThatHasSeenLaterRevisionsIsCancelled() throws Exception {
    ours.put("k", "saved");
    etcdctl(0, member.etcd(), "snapshot save saved");
    long seen = ours.put("k", "later");

    Restored etcd = exportAndRestore(false);

    assertThat(etcd.client.get("k").getFirst().getValue()).isEqualTo(bytes("saved"));
    assertThat(etcd.client.put("k", "new")).isGreaterThan(seen + 1_000_000);
    assertThat(watch(etcd.client, seen + 1).next().getCompactRevision()).isPositive();
  }

  @Test
  void aKeyThatOneRevisionDeletesAndWritesSurvivesACompactionAndARestart() throws Exception {
    ours.put("a", "1");
    ours.put("b", "1");
    long revision =
        ours.keys
            .txn(
                TxnRequest.newBuilder()
                    .addSuccess(
                        RequestOp.newBuilder()
                            .setRequestDeleteRange(
                                DeleteRangeRequest.newBuilder()
                                    .setKey(bytes("a"))
                                    .setRangeEnd(bytes("\0"))))
                    .addSuccess(
                        RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder().setKey(bytes("b"))))
                    .build())
            .getHeader()
            .getRevision();
    Restored etcd = moveBack();
    etcd.client.answer(
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
    List.of(ours, etcd.client).forEach(it -> it.put("c", ""));
    etcd.server.process().destroy();
    etcd.server.process().waitFor();

    try (RealEtcd again = RealEtcd.start(directory)) {
      EtcdClient client = connect(again.address());
      assertThat(client.get("a")).isEmpty();
      assertThat(client.get("b")).isEqualTo(ours.get("b"));
    }
  }

  @Test
  void anEmptyStoreContinuesAtItsRevision() throws Exception {
    Restored etcd = moveBack();

    assertThat(events(etcd.client, etcd.firstWatched)).isEqualTo(events(ours, etcd.firstWatched));
  }

  @Test
  void leasesKeepTheirIdsAndKeys() throws Exception {
    List<Long> ids = List.of(7L, 300L, Long.MAX_VALUE - 1);
    for (long id : ids) {
      ours.leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(5_000).build());
    }
    ours.put("moved", "", 7);
    ours.put("moved", "", 300);

    Restored etcd = moveBack();

    for (long id : ids) {
      var question = LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build();
      assertThat(etcd.client.answer(question)).isEqualTo(ours.answer(question));
    }
  }

  @Test
  void usersKeepTheirPasswordsAndRights() throws Exception {
    String setup =
        """
        user add root:rp
        user grant-role root root
        user add alice:ap
        user add machine --no-password
        role add writer
        role grant-permission writer readwrite --prefix a/
        user grant-role alice writer
        auth enable
        --user=root:rp snapshot save saved
        """;
    for (String line : setup.lines().toList()) {
      etcdctl(0, member.etcd(), line);
    }

    String etcd = exportAndRestore(true).address;

    assertThat(etcdctl(0, etcd, "--user=root:rp user list")).contains("alice\nmachine\nroot");
    assertThat(etcdctl(0, etcd, "--user=alice:ap put a/1 x")).contains("OK");
    assertThat(etcdctl(1, etcd, "--user=alice:ap put b x")).contains("permission denied");
    assertThat(etcdctl(1, etcd, "get a/1")).contains("user name is empty");
  }

  @Test
  void dataLargerThanTheHeapArrivesAndEtcdCanDeleteIt() throws Exception {
    for (int i = 0; i < 300; i++) {
      var txn = TxnRequest.newBuilder();
      for (int k = 0; k < 100; k++) {
        var put =
            PutRequest.newBuilder()
                .setKey(bytes(k + "/" + i + "k".repeat(900)))
                .setValue(bytes("v".repeat(i)));
        txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
      }
      ours.keys.txn(txn.build());
    }
    ours.put("large", "v".repeat(1_500_000));

    EtcdClient etcd = moveBack().client;

    for (char first : "0123456789l".toCharArray()) {
      var part =
          ALL.toBuilder()
              .setKey(bytes(Character.toString(first)))
              .setRangeEnd(bytes(first + "~"))
              .build();
      assertThat(etcd.keys.range(part).getKvsList().equals(ours.keys.range(part).getKvsList()))
          .as("the keys that begin with %s", first)
          .isTrue();
    }
    // A compaction makes bbolt merge and free the exported pages.
    etcd.keys.deleteRange(
        DeleteRangeRequest.newBuilder().setKey(bytes("1")).setRangeEnd(bytes("z")).build());
    etcd.keys.compact(
        CompactionRequest.newBuilder().setRevision(etcd.put("last", "")).setPhysical(true).build());
    assertThat(etcd.keys.range(ALL).getKvsCount()).isEqualTo(301);
  }
}
