package sys.storage.raft.server.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.HashKVRequest;
import sys.storage.raft.etcd.api.HashKVResponse;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Maintenance;
import sys.storage.raft.server.testing.TestCluster;

/** What etcd's tools show when the states of members differ. */
class DivergenceTest {

  @Test
  void everyMemberNamesADivergedLeaderUntilItsStateIsRight(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withEtcd(directory, 3)) {
      TestNode leader = cluster.leader();
      // Chosen now, because the diverged leader steps aside and becomes a follower too.
      TestNode sound = cluster.follower();
      cluster.etcd(leader).put("k", "right");
      Maintenance.awaitAlarms(cluster.nodes());

      replaceInMemory(leader, "right", "wrong");
      Maintenance.awaitAlarms(cluster.nodes(), Maintenance.alarm(leader, AlarmType.CORRUPT));
      assertThat(probe(leader, "/health")).contains("ALARM CORRUPT");
      assertThat(probe(leader, "/readyz")).contains("[-]data_corruption");
      assertThat(probe(sound, "/readyz/data_corruption")).isEqualTo("ok\n");

      replaceInMemory(leader, "wrong", "right");
      cluster.stop(sound.id().name());
      Maintenance.awaitAlarms(cluster.nodes());
    }
  }

  @Test
  @Tag("long")
  void aDivergedMemberStepsAsideAndServesNoKeys(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withEtcd(directory, 3)) {
      TestNode wrong = cluster.leader();
      EtcdClient client = cluster.etcd(wrong);
      client.put("k", "right");
      var watch = WatchGrpc.newBlockingV2Stub(client.channel()).watch();
      watch.write(
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.newBuilder().setKey(EtcdClient.bytes("quiet")))
              .build());
      assertThat(watch.read().getCreated()).isTrue();
      replaceInMemory(wrong, "right", "wrong");
      client.put("other", "v");

      await()
          .until(() -> Http.get(wrong.api().resolve("/health/ready")).body().contains("differs"));
      assertThatThrownBy(() -> client.get("k")).hasMessageContainingAll("UNAVAILABLE", "differs");
      assertThatThrownBy(watch::read).hasMessageContaining("differs");
      assertThatThrownBy(() -> Maintenance.call(wrong, Maintenance::save))
          .hasMessageContaining("differs");
      for (String path :
          List.of("/kv/k", "/kv/k?consistency=local", "/kv", "/watch", "/get_all_data")) {
        assertThat(Http.get(wrong.api().resolve(path)).statusCode()).as(path).isEqualTo(503);
      }
      assertThat(Http.get(wrong.api().resolve("/health/live")).statusCode()).isEqualTo(200);
      await().until(() -> cluster.leader() != wrong);
      assertThat(Http.get(cluster.leader().api().resolve("/kv/k")).body()).contains("right");

      replaceInMemory(wrong, "wrong", "right");
      await().until(() -> Http.get(wrong.api().resolve("/kv/k")).body().contains("right"));
    }
  }

  @Test
  void aMemberWithoutAMajorityListsNoData(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.of(directory, 2)) {
      TestNode left = cluster.follower();
      cluster.stop(cluster.leader().id().name());
      assertThat(Http.get(left.api().resolve("/get_all_data")).statusCode()).isEqualTo(503);
    }
  }

  @Test
  void aRevisionKeepsItsHashUntilItIsCompacted(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withEtcd(directory, 1)) {
      EtcdClient client = cluster.etcd(cluster.leader());
      var hashes = new TreeMap<Long, Integer>();
      var requests = new EtcdRequests(new Random(1));
      Stream.generate(requests::next)
          .filter(request -> !(request instanceof CompactionRequest))
          .limit(200)
          .forEach(request -> {
            client.answer(request);
            HashKVResponse newest = hash(client, 0);
            hashes.putIfAbsent(newest.getHashRevision(), newest.getHash());
          });

      assertThat(hashes.values()).hasSizeGreaterThan(20).doesNotHaveDuplicates();
      hashes.forEach((revision, hash) ->
          assertThat(hash(client, revision))
              .returns(hash, HashKVResponse::getHash)
              .returns(revision, HashKVResponse::getHashRevision));
      client.answer(CompactionRequest.newBuilder().setRevision(10).build());
      assertThatThrownBy(() -> hash(client, 9)).hasMessageEndingWith("has been compacted");
      assertThatThrownBy(() -> hash(client, 9_999)).hasMessageEndingWith("is a future revision");
    }
  }

  private static HashKVResponse hash(EtcdClient client, long revision) {
    return MaintenanceGrpc.newBlockingStub(client.channel())
        .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
  }

  private static String probe(TestNode node, String path) throws Exception {
    return Http.get(URI.create("http://" + node.etcd() + path)).body();
  }

  private static void replaceInMemory(TestNode node, String value, String other)
      throws IOException {
    StateMachine state = node.process().node().member().orElseThrow().state();
    try (StateMachine.Capture capture = state.capture()) {
      var body = new ByteArrayOutputStream();
      capture.writeTo(new DataOutputStream(body));
      byte[] changed = body.toString(ISO_8859_1).replace(value, other).getBytes(ISO_8859_1);
      state.restore(
          new SnapshotInput(
              capture.metadata(), new DataInputStream(new ByteArrayInputStream(changed))));
    }
  }
}
