package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.ok;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.DeleteRangeResponse;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.Member;
import sys.storage.raft.etcd.api.MemberAddRequest;
import sys.storage.raft.etcd.api.MemberListRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.SnapshotRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/**
 * The protocol of etcd, at any member. What each request answers, {@link EtcdSequencesTest} says.
 */
class EtcdApiTest extends SharedCluster {

  @Test
  void bothApisShowTheSameKeys() throws Exception {
    for (TestNode node : cluster().nodes()) {
      long revision = cluster().etcd(node).put("both", "by etcd");
      assertThat(Http.get(node.api().resolve("/kv/both")).body())
          .contains("\"value\":\"by etcd\"", "\"revision\":" + (revision - 1));

      Http.put(node.api().resolve("/kv/both"), "by HTTP");
      KeyValue found = cluster().etcd(cluster().follower()).get("both").getFirst();
      assertThat(found.getValue()).isEqualTo(bytes("by HTTP"));
      assertThat(found.getModRevision()).isEqualTo(revision + 1);
    }
  }

  @Test
  void aSavedSnapshotIsTheBeginningOfANewCluster(@TempDir Path directory) throws Exception {
    EtcdClient client = cluster().etcd(cluster().follower());
    long lease = client.grant(600);
    long saved = client.put("saved", "x", lease);
    Path file = directory.resolve("saved.db");
    try (OutputStream out = Files.newOutputStream(file)) {
      MaintenanceGrpc.newBlockingStub(client.channel())
          .snapshot(SnapshotRequest.getDefaultInstance())
          .forEachRemaining(part -> {
            try {
              part.getBlob().writeTo(out);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    }
    assertThat(Files.size(file) % 512).as("as etcdctl checks it").isEqualTo(32);

    Path restored = directory.resolve("restored");
    String[] restore = {"restore", file.toString(), "--name=n9", "--data-dir=" + restored};
    assertThat(Main.commandLine().execute(restore)).isZero();
    assertThat(Main.commandLine().execute(restore)).as("it is there already").isEqualTo(1);

    var alone = new TestNode.Addresses();
    alone.serveEtcd();
    try (TestNode node = TestNode.start("n9", restored, TestNode.options(), alone);
        var other = new EtcdClient(node.etcd())) {
      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(
              () -> assertThat(other.get("saved")).extracting(KeyValue::getLease).contains(lease));
      assertThat(other.leases.leaseRevoke(revocation(lease)).getHeader().getClusterId())
          .isNotEqualTo(client.leases.leaseRevoke(revocation(lease)).getHeader().getClusterId());
      assertThat(other.get("saved")).isEmpty();
      theOldRevisionsAreCompacted(other, saved);
    }

    byte[] damaged = Files.readAllBytes(file);
    damaged[damaged.length / 2]++;
    Files.write(file, damaged);
    restore[3] = "--data-dir=" + directory.resolve("none");
    assertThat(Main.commandLine().execute(restore)).isEqualTo(1);
  }

  /** Whoever watched the old cluster is told to read anew, and finds the way from there. */
  private static void theOldRevisionsAreCompacted(EtcdClient client, long old) throws Exception {
    var inbox = new Inbox<WatchResponse>();
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(client.channel()).watch(inbox);
    requests.onNext(watch(old + 1));
    assertThat(inbox.next().getCreated()).isTrue();
    WatchResponse end = inbox.next();
    assertThat(end.getCanceled()).isTrue();
    assertThat(end.getCompactRevision()).isGreaterThan(old + 1_000_000_000);

    requests.onNext(watch(end.getCompactRevision()));
    assertThat(inbox.next().getCreated()).isTrue();
    long revision = client.put("saved", "anew");
    List<Event> events = new ArrayList<>();
    while (events.isEmpty() || events.getLast().getKv().getModRevision() < revision) {
      events.addAll(inbox.next().getEventsList());
    }
    assertThat(events)
        .extracting(event -> event.getKv().getValue().toStringUtf8())
        .containsExactly("", "anew");
  }

  private static WatchRequest watch(long revision) {
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder().setKey(bytes("saved")).setStartRevision(revision))
        .build();
  }

  private static LeaseRevokeRequest revocation(long lease) {
    return LeaseRevokeRequest.newBuilder().setID(lease).build();
  }

  /** All members execute it alike: one that fails in the middle would end them all. */
  @Test
  void aTransactionMayKeepTheValueOfAKeyThatItHasDeleted() {
    EtcdClient client = cluster().etcd(cluster().leader());
    client.put("zz", "x");
    var deletion =
        DeleteRangeRequest.newBuilder().setKey(bytes("zz")).setRangeEnd(bytes("\0")).build();
    var kept =
        PutRequest.newBuilder()
            .setKey(bytes("zz"))
            .setIgnoreValue(true)
            .setIgnoreLease(true)
            .build();
    client.keys.txn(
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(deletion))
            .addSuccess(RequestOp.newBuilder().setRequestPut(kept))
            .build());
    assertThat(client.get("zz")).extracting(KeyValue::getVersion).containsExactly(1L);
  }

  /** On exactly this error, Kubernetes writes an object again without its managed fields. */
  @Test
  void aRequestThatIsTooLargeGetsEtcdsErrorAndASeparateReason() {
    for (TestNode node : cluster().nodes()) {
      EtcdClient client = cluster().etcd(node);
      assertThatThrownBy(() -> client.put("long", "x".repeat(1_600_000)))
          .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large")
          .satisfies(error -> assertThat(EtcdClient.reasonOf(error)).contains("1.5 MiB"));
      assertThatThrownBy(() -> client.put("k".repeat(5_000), "x"))
          .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large")
          .satisfies(error -> assertThat(EtcdClient.reasonOf(error)).contains("4096 bytes"));
    }
  }

  @Test
  void aRangeOfAnySizeIsDeletedAtOnce() {
    EtcdClient client = cluster().etcd(cluster().follower());
    String value = "x".repeat(1 << 20);
    for (int i = 0; i < 18; i++) {
      client.put("large/" + i, value);
    }
    client.put("large0", "behind them");
    DeleteRangeRequest deletion =
        DeleteRangeRequest.newBuilder()
            .setKey(bytes("large/"))
            .setRangeEnd(bytes("large0"))
            .build();
    assertThatThrownBy(() -> client.keys.deleteRange(deletion.toBuilder().setPrevKv(true).build()))
        .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: a write returns 16 MiB at most");
    long before = client.put("other", "x");
    DeleteRangeResponse deleted = client.keys.deleteRange(deletion);
    assertThat(deleted.getDeleted()).isEqualTo(18);
    assertThat(deleted.getHeader().getRevision()).isEqualTo(before + 1);
    assertThat(client.get("large/7")).isEmpty();
    assertThat(client.get("large0")).hasSize(1);
  }

  /** Whoever watches an etcd asks the port of its clients, by plain HTTP. */
  @Test
  void metricsAreThereAsWell() throws Exception {
    URI port = URI.create("http://" + cluster().leader().etcd());
    assertThat(Http.get(port.resolve("/metrics")).body())
        .containsPattern("\nprocess_resident_memory_bytes [1-9]")
        .contains("raft_is_leader 1");
    assertThat(Http.get(port.resolve("/kv/a")).statusCode()).isEqualTo(404);
  }

  @Test
  void membersAreToldAndNotChanged() {
    EtcdClient client = cluster().etcd(cluster().follower());
    var members = ClusterGrpc.newBlockingStub(client.channel());
    assertThat(members.memberList(MemberListRequest.getDefaultInstance()).getMembersList())
        .extracting(Member::getName)
        .containsExactly("n0", "n1", "n2");
    assertThatThrownBy(() -> members.memberAdd(MemberAddRequest.getDefaultInstance()))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContainingAll("kubectl scale", "raft-node voters");
    assertThat(
            MaintenanceGrpc.newBlockingStub(client.channel())
                .status(StatusRequest.getDefaultInstance())
                .getLeader())
        .isNotZero();
  }

  @Test
  void aWriteWhoseClientHasGoneIsNotMadeLater(@TempDir Path directory) throws IOException {
    try (TestCluster two = TestCluster.withEtcd(directory, 2)) {
      two.stop("n1");
      try (var client = new EtcdClient(two.node("n0").etcd())) {
        await()
            .atMost(TestCluster.PATIENCE)
            .until(() -> ok(two.node("n0").admin().status(false)).leader().isEmpty());
        assertThatThrownBy(() ->
                client
                    .keys
                    .withDeadlineAfter(200, TimeUnit.MILLISECONDS)
                    .put(PutRequest.newBuilder().setKey(bytes("given-up")).build()))
            .isInstanceOf(StatusRuntimeException.class);
        two.start("n1");
        await()
            .atMost(TestCluster.PATIENCE)
            .ignoreExceptions()
            .untilAsserted(() -> client.put("later", ""));
        await()
            .during(Duration.ofMillis(300))
            .atMost(TestCluster.PATIENCE)
            .untilAsserted(() -> assertThat(client.get("given-up")).isEmpty());
      }
    }
  }
}
