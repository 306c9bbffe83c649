package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.etcd.api.HashKVRequest;
import sys.storage.raft.etcd.api.HashKVResponse;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.TestCluster;

/** What clients see who write through a member that does not lead. */
class EtcdFollowerTest {

  private static final int WRITES = 40;

  private TestCluster cluster;
  private TestNode follower;
  private EtcdClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cluster = TestCluster.withEtcd(directory, 3);
    follower = cluster.follower();
    client = cluster.etcd(follower);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  /** Etcd's service discovery reads so, and whoever watches "from now on" after a write. */
  @Test
  void theMemberThatTookAWriteHasItWhenItAnswers() throws Exception {
    var status =
        MaintenanceGrpc.newBlockingStub(client.channel())
            .status(StatusRequest.getDefaultInstance());
    RangeRequest here =
        RangeRequest.newBuilder().setKey(bytes("own")).setSerializable(true).build();
    for (int i = 0; i < WRITES; i++) {
      PutResponse put =
          client.keys.put(
              PutRequest.newBuilder().setKey(bytes("own")).setValue(bytes("" + i)).build());
      assertThat(client.keys.range(here).getKvs(0).getValue()).isEqualTo(bytes("" + i));
      assertThat(put.getHeader().getMemberId()).isEqualTo(status.getHeader().getMemberId());
    }
    long revision = client.put("own", "last");
    assertThat(
            MaintenanceGrpc.newBlockingStub(client.channel())
                .hashKV(HashKVRequest.getDefaultInstance())
                .getHashRevision())
        .isEqualTo(revision);

    var inbox = new Inbox<WatchResponse>();
    WatchGrpc.newStub(client.channel())
        .watch(inbox)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("own")))
                .build());
    assertThat(inbox.next().getHeader().getRevision()).isEqualTo(revision);
    client.put("own", "news");
    assertThat(inbox.next().getEvents(0).getKv().getValue()).isEqualTo(bytes("news"));
  }

  /** Tools compare the hashes of members by revision, and report a difference as corruption. */
  @Test
  void aHashBelongsToTheRevisionThatIsReportedWithIt() {
    var maintenance = MaintenanceGrpc.newBlockingStub(client.channel());
    var revisionsByHash = new HashMap<Integer, Long>();
    var writer =
        CompletableFuture.runAsync(
            () -> IntStream.range(0, 5 * WRITES).forEach(i -> client.put("own", "" + i)));
    do {
      HashKVResponse response = maintenance.hashKV(HashKVRequest.getDefaultInstance());
      long revision = response.getHashRevision();
      assertThat(revisionsByHash.computeIfAbsent(response.getHash(), _ -> revision))
          .isEqualTo(revision);
    } while (!writer.isDone());
    writer.join();
  }

  @Test
  void theSameHoldsForHttp() throws Exception {
    for (int i = 0; i < WRITES; i++) {
      Http.put(follower.api().resolve("/kv/own"), "put-" + i);
      assertThat(Http.get(follower.api().resolve("/kv/own?consistency=local")).body())
          .contains("put-" + i);
      String batch =
          "{\"operations\":[{\"action\":\"put\",\"key\":\"own\",\"value\":\"batch-%d\"}]}"
              .formatted(i);
      Http.postJson(follower.api().resolve("/kv"), batch);
      assertThat(Http.get(follower.api().resolve("/kv/own?consistency=local")).body())
          .contains("batch-" + i);
    }
  }

  @Test
  void writesNeedThePeerPortOfTheLeaderAlone() {
    cluster.addresses().pretendEtcd(cluster.leader().id().name(), FreePorts.next());
    for (int i = 0; i < WRITES; i++) {
      client.put("by-peers", "" + i);
    }
    assertThat(cluster.etcd(cluster.leader()).get("by-peers").getFirst().getValue())
        .isEqualTo(bytes("" + (WRITES - 1)));
  }
}
