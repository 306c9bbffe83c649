package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.PeerProxy;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.VoterChange;

/**
 * Real members behind slow links, with a round trip of 40 ms. Set {@code -Dtransfer.megabytes=20}
 * for a transfer of 80 s.
 */
@Tag("long")
class SlowCatchUpTest {

  private static final int MEGABYTES = Integer.getInteger("transfer.megabytes", 4);
  private static final Duration ROUND_TRIP = Duration.ofMillis(40);

  @AutoClose private final SpeedLimits speed = new SpeedLimits();
  private final PeerProxy proxy = new PeerProxy();
  private final Random random = new Random(1);
  private final TestCluster cluster;

  SlowCatchUpTest(@TempDir Path root) {
    cluster =
        new TestCluster(root, TestNode.shortLog(TestNode.options().core().snapshotChunkBytes()));
    cluster.addresses().connectThrough(proxy);
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    cluster.close();
  }

  @Test
  void aNewVoterGetsOneSnapshotWhileClientsWriteAndNewerSnapshotsAreSaved() throws Exception {
    cluster.growWithEtcd(1);
    TestNode leader = cluster.leader();
    for (int i = 0; i < MEGABYTES * 10; i++) {
      put(leader, "large" + i, 100_000);
    }
    writeAndSave(leader);
    TestNode joiner = cluster.start("joiner");
    proxy.limit(joiner, 2_000_000, ROUND_TRIP);
    Duration needed = Duration.ofSeconds(MEGABYTES * 4L);
    var names = new TreeSet<>(List.of(leader.id().name(), "joiner"));
    var lines = new ArrayList<String>();
    var change =
        new VoterChange(
            new VoterChange.Goal(names, Optional.empty(), false),
            name -> cluster.node(name).admin(),
            line -> {
              lines.add(line);
              assertThat(line).doesNotContain("attempt");
              if (line.contains("receives the snapshot")) {
                writeAndSave(leader);
              }
            });

    long started = System.nanoTime();
    change.run(new Steps.Timeout(Patience.stretched(Duration.ofSeconds(10)), true));
    Duration took = Duration.ofNanos(System.nanoTime() - started);

    long received = joiner.process().transport().counters().receivedBytes();
    System.out.printf("%d bytes took %s; the values need %s%n", received, took, needed);
    speed.require("the catch-up", took, needed.multipliedBy(3).dividedBy(2));
    assertThat(received).isBetween(MEGABYTES * 1_000_000L, MEGABYTES * 1_050_000L);
    assertThat(lines)
        .anyMatch(it -> it.matches(".*joiner .*%: .* MB of .* MB at .* kB/s, \\d+ s left"));
  }

  /** The first chunk needs 4 s, while the heartbeats pass it on their own connection. */
  @Test
  void aChunkThatOutlastsTheElectionTimeoutCrossesOnce() throws Exception {
    cluster.growWithEtcd(1);
    TestNode leader = cluster.leader();
    put(leader, "large", 300_000);
    writeAndSave(leader);
    TestNode joiner = cluster.start("joiner");
    proxy.limit(joiner, 500_000, ROUND_TRIP);
    var names = new TreeSet<>(List.of(leader.id().name(), "joiner"));

    new VoterChange(
            new VoterChange.Goal(names, Optional.empty(), false),
            name -> cluster.node(name).admin(),
            _ -> {})
        .run(TestCluster.PATIENCE);

    assertThat(joiner.process().transport().counters().receivedBytes())
        .isBetween(300_000L, 400_000L);
  }

  @Test
  void oneLargeEntryCrossesANarrowLinkOnce() throws Exception {
    cluster.growWithEtcd(3);
    TestNode leader = cluster.leader();
    TestNode follower = cluster.follower();
    proxy.limit(follower, 1_000_000, ROUND_TRIP);

    for (int bytes : List.of(1_400_000, 1)) { // The second write arrives after any repetition.
      put(leader, "key", bytes);
      long revision = ok(leader.admin().status(false)).revision();
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> ok(follower.admin().status(false)).revision() >= revision);
    }

    assertThat(follower.process().transport().counters().receivedBytes())
        .isBetween(1_400_000L, 1_500_000L);
  }

  private void writeAndSave(TestNode leader) {
    for (int i = 0; i < 10; i++) {
      put(leader, "small", 10);
    }
    ok(leader.admin().snapshot(new AdminRequest.Snapshot(cluster.id(), 1)));
  }

  private void put(TestNode leader, String key, int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    PutRequest request =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(value))
            .build();
    var _ = cluster.etcd(leader).keys.put(request);
  }
}
