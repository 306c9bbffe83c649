package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.RealNode;
import sys.storage.raft.server.testing.TestCluster;

/**
 * A small command can have a huge reply. If that reply exhausted the heap, every member would exit,
 * and would exit again after each restart, because the command is in the log.
 */
class LargeRepliesTest {

  private static final String LARGE = "v".repeat(1_000_000);

  private final MemberLauncher ports = MemberLauncher.onFreePorts();
  private final int etcdPort = FreePorts.next();

  private RealNode start(Path root) throws IOException {
    return RealNode.start(1, root, ports, "", Map.of("RAFT_ETCD_PORT", Integer.toString(etcdPort)))
        .awaitListening();
  }

  private static void createCluster(RealNode node) {
    var self = ok(node.admin().status(false)).member();
    ok(node.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, self)));
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() ->
            ok(node.admin().status(false)).featureLevel().orElseThrow().present()
                == FeatureLevel.HIGHEST);
  }

  private static TxnRequest.Builder reads(int times, String key) {
    var read =
        RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setKey(bytes(key)))
            .build();
    return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(times, read));
  }

  @Test
  void aMemberSurvivesThemAndTheirReplay(@TempDir Path root) throws Exception {
    try (RealNode node = start(root);
        var etcd = new EtcdClient("127.0.7.1:" + etcdPort)) {
      createCluster(node);
      assertThat(Http.put(node.api().resolve("/kv/k"), LARGE).statusCode()).isEqualTo(200);

      String check = "{\"action\":\"check\",\"key\":\"k\",\"ifRevision\":1}";
      String batch = "{\"operations\":[" + String.join(",", Collections.nCopies(200, check)) + "]}";
      HttpResponse<String> checked = Http.postJson(node.api().resolve("/kv"), batch);
      assertThat(checked.statusCode()).as(checked.body()).isEqualTo(200);

      var put = PutRequest.newBuilder().setKey(bytes("new")).setValue(bytes(LARGE));
      TxnRequest readsItsOwnWrite =
          reads(127, "new").addSuccess(0, RequestOp.newBuilder().setRequestPut(put)).build();
      assertThatThrownBy(() -> etcd.keys.txn(readsItsOwnWrite))
          .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: a write returns 16 MiB at most");

      for (int i = 0; i < 60; i++) {
        assertThat(etcd.keys.txn(reads(3, "k").build()).getResponsesCount()).isEqualTo(3);
      }
      node.kill();
    }
    try (RealNode node = start(root)) {
      await()
          .atMost(TestCluster.PATIENCE)
          .ignoreExceptions()
          .until(() -> Http.put(node.api().resolve("/kv/after"), "v").statusCode() == 200);
    }
  }
}
