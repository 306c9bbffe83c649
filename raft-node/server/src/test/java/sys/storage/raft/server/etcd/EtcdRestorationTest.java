package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseLeasesRequest;
import sys.storage.raft.etcd.api.LeaseStatus;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.SnapshotRequest;
import sys.storage.raft.etcd.api.SnapshotResponse;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/**
 * A real etcd and a node are restored from the same snapshot, and have the same keys and leases.
 * Where {@code etcdutl} does not stand beside the program, the etcd that saved the snapshot is
 * asked.
 */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EtcdRestorationTest {

  private static final int REQUESTS = 5_000;
  private static final int KEYS = 2_000;

  private static final RangeRequest ALL =
      RangeRequest.newBuilder()
          .setKey(EtcdClient.bytes("\0"))
          .setRangeEnd(EtcdClient.bytes("\0"))
          .build();

  private static void fill(EtcdClient client) {
    var random = new Random(1);
    var requests = new EtcdRequests(random);
    for (int i = 0; i < REQUESTS; i++) {
      if (client.answer(requests.next()) instanceof PutResponse put) {
        requests.seen(put.getHeader().getRevision());
      }
    }
    long lease = client.grant(5_000);
    for (int i = 0; i < KEYS; i++) {
      client.put("many/" + random.nextInt(KEYS), "x".repeat(random.nextInt(9_000)), i % 2 * lease);
    }
  }

  private static void save(EtcdClient client, Path file) throws IOException {
    Iterator<SnapshotResponse> parts =
        MaintenanceGrpc.newBlockingStub(client.channel())
            .snapshot(SnapshotRequest.getDefaultInstance());
    try (OutputStream out = Files.newOutputStream(file)) {
      while (parts.hasNext()) {
        parts.next().getBlob().writeTo(out);
      }
    }
  }

  /** The etcd that is to be compared with. */
  private static RealEtcd restored(RealEtcd source, Path file, Path directory) throws Exception {
    Path program = RealEtcd.program().resolveSibling("etcdutl");
    if (!Files.exists(program)) {
      return source;
    }
    Process restoration =
        new ProcessBuilder(
                program.toString(),
                "snapshot",
                "restore",
                file.toString(),
                "--data-dir=" + directory.resolve("etcd-default"),
                "--bump-revision=1000000000",
                "--mark-compacted")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("etcdutl.log").toFile())
            .start();
    assertThat(restoration.waitFor()).isZero();
    return RealEtcd.start(directory);
  }

  private static List<KeyValue> keys(EtcdClient client) {
    return client.keys.range(ALL).getKvsList();
  }

  private static List<String> leases(EtcdClient client) {
    return client
        .leases
        .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .sorted()
        .map(id -> LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build())
        .map(question -> question.getID() + " " + client.answer(question))
        .toList();
  }

  @Test
  void aNodeHasWhatEtcdMakesOfTheSameFile(@TempDir Path directory) throws Exception {
    Path saved = directory.resolve("saved.db");
    Path data = directory.resolve("node");
    Path other = Files.createDirectory(directory.resolve("other"));
    var alone = new TestNode.Addresses();
    alone.serveEtcd();
    try (RealEtcd source = RealEtcd.start(directory);
        var client = new EtcdClient(source.address())) {
      fill(client);
      save(client, saved);
      String[] restore = {"restore", saved.toString(), "--name=n0", "--data-dir=" + data};
      assertThat(Main.commandLine().execute(restore)).isZero();
      try (RealEtcd real = restored(source, saved, other);
          TestNode node = TestNode.start("n0", data, TestNode.options(), alone);
          var wanted = new EtcdClient(real.address());
          var found = new EtcdClient(node.etcd())) {
        await().atMost(TestCluster.PATIENCE).ignoreExceptions().until(() -> !keys(found).isEmpty());
        assertThat(keys(found)).isEqualTo(keys(wanted));
        assertThat(leases(found)).isEqualTo(leases(wanted)).isNotEmpty();
        System.out.printf("etcd: %,d keys restored, the same answers%n", keys(found).size());
      }
    }
  }
}
