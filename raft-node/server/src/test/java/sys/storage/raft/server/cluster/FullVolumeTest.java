package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.disk.ForwardingDisk;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.storage.directory.QuotaAwareDisk;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.BadRequest;
import sys.storage.raft.server.testing.DiskNodes;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.TestCluster;

/** A volume that fills up: data is refused, deletions pass, and it heals by itself. */
@Tag("long")
class FullVolumeTest {

  private static final long VOLUME_BYTES = 24 << 20;
  private static final int PAGE_BYTES = 200_000;

  /** More than what is left of a segment, with the longest keys. */
  private static final int DELETIONS = 400;

  private final DiskNodes nodes = new DiskNodes();
  private final MemoryDisk disk = new MemoryDisk();

  @AfterEach
  void close() throws IOException {
    nodes.close();
  }

  private TestNode bornOn(long usableBytes) throws IOException {
    disk.setUsableBytes(usableBytes);
    return nodes.born(disk);
  }

  /** A quota refuses writes, although the volume shows plenty of free space. */
  private TestNode bornUnderQuota() throws IOException {
    disk.setUsableBytes(VOLUME_BYTES);
    var volume =
        new ForwardingDisk(disk) {
          @Override
          public long usableBytes(Path directory) {
            return 1L << 40;
          }

          @Override
          protected DiskFile wrap(DiskFile file) {
            return file;
          }
        };
    // The segments have their usual size, because the member cannot fit them to a hidden limit.
    var options = MemberOptions.of(1_000, Duration.ofHours(1), 0);
    return nodes.born(nodes.start(new QuotaAwareDisk(volume, Path.of("/data")), "n0", options));
  }

  @Test
  void oneKeyIsWrittenForeverOnASmallVolume() throws Exception {
    long volume = 2 * VOLUME_BYTES;
    TestNode node = bornOn(volume);
    int writes = 300;
    for (int i = 0; i < writes; i++) {
      // While a snapshot makes room, clients are asked to try again.
      await("write " + i).until(() -> putPage(node, 0).statusCode() == 200);
    }
    assertThat((long) writes * PAGE_BYTES).as("written").isGreaterThan(volume);
  }

  @Test
  void writesComeBeforeTheLogThatATransferNeedsAndTheMemberSaysSo() throws Exception {
    TestNode node = bornOn(2 * VOLUME_BYTES);
    await().until(() -> putPage(node, 0).statusCode() == 200);
    ok(node.admin().snapshot(new AdminRequest.Snapshot(TestCluster.ID, 1)));

    try (var log = new LogWatch();
        var _ = node.process().node().member().orElseThrow().holdSnapshot()) {
      for (int i = 0; i < 300; i++) {
        await("write " + i).until(() -> putPage(node, 0).statusCode() == 200);
      }

      assertThat(says(log, "no room to keep the snapshot and the log for a standby")).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullVolumeRefusesDataUntilDeletionsMakeRoom(boolean quota) throws Exception {
    TestNode node = quota ? bornUnderQuota() : bornOn(VOLUME_BYTES);
    int stored = fill(node);
    assertThat((long) stored * PAGE_BYTES).as("data").isGreaterThan(VOLUME_BYTES / 5);
    assertThat(Http.get(DiskNodes.key(node, "k0")).statusCode()).isEqualTo(200);
    NodeStatus status = ok(node.admin().status(true));
    ok(
        node.admin()
            .addLearner(
                new AdminRequest.AddLearner(
                    TestCluster.ID,
                    1,
                    status.configuration().index(),
                    new Member("n1", new UUID(0, 9)))));

    for (int i = 0; i < stored; i++) {
      assertThat(DiskNodes.delete(node, "k" + i).statusCode()).isEqualTo(200);
    }

    await().atMost(PATIENCE).until(() -> putPage(node, 0).statusCode() == 200);
    assertThat(nodes.stopped.getCount()).as("the node goes on").isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullVolumeThatGrowsTakesDataAgainAndHoldsAllOfIt(boolean quota) throws Exception {
    TestNode node = quota ? bornUnderQuota() : bornOn(VOLUME_BYTES);
    int stored = fill(node);

    disk.setUsableBytes(VOLUME_BYTES);

    await().atMost(PATIENCE).until(() -> putPage(node, stored).statusCode() == 200);
    TestNode again = nodes.start(disk.crash((_, _) -> false));
    await()
        .atMost(PATIENCE)
        .until(() -> Http.get(again.api().resolve("/health/ready")).statusCode() == 200);
    for (int i = 0; i <= stored; i++) {
      assertThat(Http.get(DiskNodes.key(again, "k" + i)).statusCode()).as("k%d", i).isEqualTo(200);
    }
  }

  /** Files of others took the last byte. */
  @Test
  void aVolumeWithoutAnyRoomHoldsTheNodeUpAndNoMore() throws Exception {
    TestNode node = bornOn(VOLUME_BYTES);
    assertThat(putPage(node, 0).statusCode()).isEqualTo(200);
    try (var log = new LogWatch()) {
      disk.setUsableBytes(0);
      // A page that came earlier would be taken, and wait for room in the log.
      await().atMost(PATIENCE).until(() -> says(log, "the volume of n0 is full"));
      assertThat(putPage(node, 1).statusCode()).isEqualTo(507);
      var deletions = new CompletableFuture<Integer>();
      Thread.ofVirtual().start(() -> deletions.complete(deleteMany(node, DELETIONS)));
      await().atMost(PATIENCE).until(() -> says(log, "is full: the log needs"));
      assertThat(Http.get(node.api().resolve("/health/live")).statusCode()).isEqualTo(200);

      disk.setUsableBytes(VOLUME_BYTES);

      assertThat(deletions.get()).isEqualTo(DELETIONS);
      await().atMost(PATIENCE).until(() -> putPage(node, 1).statusCode() == 200);
      assertThat(nodes.stopped.getCount()).as("the node goes on").isOne();
    }
  }

  /** The leader goes by its own volume. */
  @Test
  void aMemberWithLessRoomThanTheDataWaitsAndCatchesUpWhenItsVolumeGrows() throws Exception {
    TestNode leader = nodes.born(new MemoryDisk());
    var small = new MemoryDisk();
    small.setUsableBytes(VOLUME_BYTES / 4);
    TestNode learner = nodes.startLearner(small);
    NodeStatus status = ok(leader.admin().status(true));
    try (var log = new LogWatch()) {
      ok(
          leader
              .admin()
              .addLearner(
                  new AdminRequest.AddLearner(
                      TestCluster.ID, 1, status.configuration().index(), Member.of(learner.id()))));
      for (int i = 0; i < 60; i++) {
        assertThat(putPage(leader, i).statusCode()).isEqualTo(200);
      }
      await().atMost(PATIENCE).until(() -> says(log, "is full: the log needs"));
    }
    assertThat(Http.get(learner.api().resolve("/health/live")).statusCode()).isEqualTo(200);

    small.setUsableBytes(4 * VOLUME_BYTES);

    await().atMost(PATIENCE).until(() -> ok(learner.admin().status(false)).revision() == 60);
    assertThat(nodes.stopped.getCount()).as("both go on").isOne();
  }

  private static boolean says(LogWatch log, String part) {
    return log.messages().stream().anyMatch(message -> message.contains(part));
  }

  private static int deleteMany(TestNode node, int count) {
    int done = 0;
    try {
      while (done < count && DiskNodes.delete(node, "n".repeat(4_000)).statusCode() < 500) {
        done++;
      }
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
    return done;
  }

  /** Writes new keys until the volume is full for good; returns how many were acknowledged. */
  private static int fill(TestNode node) throws Exception {
    int stored = 0;
    HttpResponse<String> last = putPage(node, 0);
    while (last.statusCode() != 507 && stored < 1_000) {
      stored += last.statusCode() == 200 ? 1 : 0;
      last = putPage(node, stored);
    }
    BadRequest.assertProblem(
        last, 507, "disk-full", List.of("volume of n0 is full", "Delete keys", "enlarge"));
    return stored;
  }

  private static HttpResponse<String> putPage(TestNode node, int number) throws Exception {
    return Http.put(DiskNodes.key(node, "k" + number), "v".repeat(PAGE_BYTES));
  }
}
