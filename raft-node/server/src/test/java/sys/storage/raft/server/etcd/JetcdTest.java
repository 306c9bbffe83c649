package sys.storage.raft.server.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.testing.TestCluster;

/** The client of etcd for Java works with a cluster, also while the leader goes. */
class JetcdTest {

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  @Test
  void aWatchLosesNothingWhenTheLeaderEnds(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.withEtcd(directory, 3);
        Client client = client(cluster)) {
      KV keys = client.getKVClient();
      List<String> seen = new CopyOnWriteArrayList<>();
      try (Watch.Watcher _ =
          client
              .getWatchClient()
              .watch(
                  bytes("k"),
                  WatchOption.builder().withRevision(1).build(),
                  response ->
                      response
                          .getEvents()
                          .forEach(event -> seen.add(event.getKeyValue().getValue().toString())))) {
        List<String> written = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
          if (i == 10) {
            cluster.stop(cluster.leader().id().name());
            cluster.leader();
          }
          keys.put(bytes("k"), bytes("" + i)).get();
          written.add("" + i);
        }
        await()
            .atMost(TestCluster.PATIENCE)
            .untilAsserted(() -> assertThat(seen).containsExactlyElementsOf(written));
      }
    }
  }

  private static Client client(TestCluster cluster) {
    return Client.builder()
        .endpoints(
            cluster.nodes().stream().map(node -> "http://" + node.etcd()).toArray(String[]::new))
        .build();
  }

  @Test
  void transactionsLeasesLocksAndElectionsWork(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.withEtcd(directory, 3);
        Client client = client(cluster)) {
      KV keys = client.getKVClient();
      keys.put(bytes("a"), bytes("1")).get();
      boolean changed =
          keys.txn()
              .If(new Cmp(bytes("a"), Cmp.Op.EQUAL, CmpTarget.value(bytes("1"))))
              .Then(Op.put(bytes("a"), bytes("2"), PutOption.DEFAULT))
              .commit()
              .get()
              .isSucceeded();
      assertThat(changed).isTrue();

      long lease = client.getLeaseClient().grant(600).get().getID();
      ByteSequence held = client.getLockClient().lock(bytes("lock"), lease).get().getKey();
      assertThat(keys.get(held).get().getCount()).isEqualTo(1);
      client.getLockClient().unlock(held).get();
      assertThat(keys.get(held).get().getCount()).isZero();

      LeaderKey leader =
          client
              .getElectionClient()
              .campaign(bytes("election"), lease, bytes("me"))
              .get()
              .getLeader();
      assertThat(client.getElectionClient().leader(bytes("election")).get().getKv().getValue())
          .isEqualTo(bytes("me"));
      client.getElectionClient().resign(leader).get();
      client.getLeaseClient().revoke(lease).get();
    }
  }
}
