package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.TestCluster;

/** The settings of the etcd API apply to the clients of one member. */
class EtcdSettingsTest {

  private static TxnRequest puts(int count) {
    var txn = TxnRequest.newBuilder();
    for (int i = 1; i <= count; i++) {
      txn.addSuccess(
          RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(bytes("k" + i))));
    }
    return txn.build();
  }

  @Test
  void membersWithLowerLimitsExecuteWhatAnotherMemberHasAccepted(@TempDir Path root)
      throws Exception {
    List<Integer> limits = List.of(128, 1_000, 2);
    try (var cluster = new TestCluster(root, TestNode.patientOptions())) {
      cluster.addresses().adjust("n1", settings -> settings.maxTxnOps = limits.get(1));
      cluster.addresses().adjust("n2", settings -> settings.maxTxnOps = limits.get(2));
      cluster.growWithEtcd(3);
      for (int i = 0; i < limits.size(); i++) {
        int limit = limits.get(i);
        try (var etcd = new EtcdClient(cluster.node("n" + i).etcd())) {
          assertThat(etcd.keys.txn(puts(limit)).getResponsesCount()).isEqualTo(limit);
          assertThatThrownBy(() -> etcd.keys.txn(puts(limit + 1)))
              .hasMessage("INVALID_ARGUMENT: etcdserver: too many operations in txn request");
        }
      }

      for (TestNode member : cluster.nodes()) {
        URI key = member.api().resolve("/kv/k1000?consistency=local");
        await().atMost(PATIENCE).until(() -> Http.get(key).statusCode() == 200);
      }
    }
  }

  @Test
  void anIdleWatchLearnsOfNewRevisionsIfItAsksForProgress(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root)) {
      cluster
          .addresses()
          .adjust("n0", settings -> settings.watchProgressNotifyInterval = Duration.ofMillis(100));
      cluster.growWithEtcd(1);
      try (var etcd = new EtcdClient(cluster.node("n0").etcd())) {
        var responses = new Inbox<WatchResponse>();
        var requests = WatchGrpc.newStub(etcd.channel()).watch(responses);
        for (int id : List.of(1, 2)) {
          var watch =
              WatchCreateRequest.newBuilder()
                  .setKey(bytes("idle"))
                  .setWatchId(id)
                  .setProgressNotify(id == 2);
          requests.onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
          assertThat(responses.next().getCreated()).isTrue();
        }

        for (String value : List.of("first", "second")) {
          long revision = etcd.put("other", value);
          await()
              .atMost(PATIENCE)
              .until(() ->
                  responses.received.stream()
                      .anyMatch(it -> it.getHeader().getRevision() == revision));
        }
        assertThat(responses.received).allMatch(it -> it.getWatchId() == 2);
      }
    }
  }
}
