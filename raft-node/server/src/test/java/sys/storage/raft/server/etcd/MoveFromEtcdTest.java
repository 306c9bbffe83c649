package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.etcdfile.Recorded;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;

/** A node that starts with the snapshot of an etcd goes on in its place. */
class MoveFromEtcdTest {

  private static final RangeRequest ALL =
      RangeRequest.newBuilder()
          .setKey(EtcdClient.bytes("\0"))
          .setRangeEnd(EtcdClient.bytes("\0"))
          .build();

  private static Metadata token(EtcdClient client, String user, String password) {
    String token =
        AuthGrpc.newBlockingStub(client.channel())
            .withWaitForReady()
            .authenticate(
                AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
            .getToken();
    var headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    return headers;
  }

  @Test
  void keysLeasesAndUsersAreThere(@TempDir Path directory) throws Exception {
    Path restored = directory.resolve("restored");
    Path saved = Recorded.snapshot("3.6", directory);
    assertThat(
            Main.commandLine()
                .execute("restore", saved.toString(), "--name=n9", "--data-dir=" + restored))
        .isZero();

    var alone = new TestNode.Addresses();
    alone.serveEtcd();
    RangeResponse recorded = Recorded.keys("3.6");
    try (TestNode node = TestNode.start("n9", restored, TestNode.options(), alone);
        var client = new EtcdClient(node.etcd())) {
      await()
          .atMost(TestCluster.PATIENCE)
          .ignoreExceptions()
          .until(() -> token(client, "root", "top").keys().contains("token"));
      var root = MetadataUtils.newAttachHeadersInterceptor(token(client, "root", "top"));
      RangeResponse found = client.keys.withInterceptors(root).range(ALL);
      assertThat(found.getKvsList()).isEqualTo(recorded.getKvsList());
      assertThat(found.getHeader().getRevision())
          .as("no revision is used again")
          .isGreaterThan(recorded.getHeader().getRevision() + 1_000_000_000);

      long lease =
          recorded.getKvsList().stream().mapToLong(it -> it.getLease()).max().orElseThrow();
      var life =
          client
              .leases
              .withInterceptors(root)
              .leaseTimeToLive(
                  LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build());
      assertThat(life.getGrantedTTL()).isEqualTo(3600);
      assertThat(life.getKeysList())
          .containsExactly(EtcdClient.bytes("leased/a"), EtcdClient.bytes("leased/b"));

      var alice = MetadataUtils.newAttachHeadersInterceptor(token(client, "alice", "secret"));
      assertThatThrownBy(() -> client.keys.withInterceptors(alice).range(ALL))
          .hasMessageContaining("permission denied");
    }
  }
}
