package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.DiskNodes;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** A whole node on a disk that fails: it says so, stops where it must, and keeps its word. */
@Tag("long")
class DiskFailureTest {

  private final DiskNodes nodes = new DiskNodes();

  @AfterEach
  void close() throws IOException {
    nodes.close();
  }

  @ParameterizedTest
  @CsvSource({
    "sync, Input/output error, false",
    "sync, Input/output error, true",
    "write, No space left on device, false",
    "write, No space left on device, true"
  })
  void aFailedWriteStopsTheNodeAndLosesNothingAcknowledged(
      String call, String error, boolean unsyncedSurvives) throws Exception {
    var disk = new MemoryDisk();
    TestNode node = nodes.born(disk);
    for (int i = 0; i < 20; i++) {
      assertThat(DiskNodes.put(node, "k" + i).statusCode()).isEqualTo(200);
    }
    disk.setFault(attempted -> {
      if (attempted.name().equals(call) && attempted.path().startsWith("/data/log")) {
        throw new IOException(error);
      }
    });

    HttpResponse<String> refused = DiskNodes.put(node, "lost");

    nodes.stopped.await();
    assertThat(refused.statusCode()).as(refused.body()).isEqualTo(504);
    assertThat(refused.body()).contains("outcome-unknown");

    TestNode again = nodes.start(disk.crash((_, _) -> unsyncedSurvives));
    await()
        .atMost(PATIENCE)
        .until(() -> Http.get(again.api().resolve("/health/ready")).statusCode() == 200);
    for (int i = 0; i < 20; i++) {
      assertThat(Http.get(DiskNodes.key(again, "k" + i)).body()).contains("v-k" + i);
    }
    assertThat(DiskNodes.put(again, "after").statusCode()).isEqualTo(200);
  }

  /** An old entry, which a new learner needs, cannot be read back. */
  @Test
  void aFailedReadOfTheLogStopsTheNode() throws Exception {
    var disk = new MemoryDisk();
    TestNode node = nodes.born(disk);
    for (int i = 0; i < 15; i++) {
      assertThat(Http.put(DiskNodes.key(node, "k" + i), "v".repeat(200_000)).statusCode())
          .isEqualTo(200);
    }
    disk.setFault(
        new MemoryDisk.Fault() {
          @Override
          public void before(MemoryDisk.Call call) {
            // Writes succeed.
          }

          @Override
          public void beforeReading(MemoryDisk.Call call) throws IOException {
            if (call.name().equals("read") && call.path().startsWith("/data/log")) {
              throw new IOException("Input/output error");
            }
          }
        });

    TestNode learner = nodes.startLearner(new MemoryDisk());
    long index = ok(node.admin().status(true)).configuration().index();
    var _ =
        node.admin()
            .addLearner(
                new AdminRequest.AddLearner(TestCluster.ID, 1, index, Member.of(learner.id())));

    assertThat(nodes.failed.get()).isInstanceOf(IOException.class).hasMessage("Input/output error");
  }

  /** A thread that ended in silence would let the log grow until the volume is full. */
  @Test
  void anImpossibleStateInASnapshotStopsTheNode() throws Exception {
    var disk = new MemoryDisk();
    TestNode node = nodes.born(nodes.start(disk, Duration.ofMillis(1)));
    var bug = new IllegalStateException("a bug");
    disk.setFault(attempted -> {
      if (attempted.path().startsWith("/data/snapshots")) {
        throw bug;
      }
    });
    DiskNodes.put(node, "k");

    assertThat(nodes.impossible.get()).isSameAs(bug);
  }

  @Test
  void aBootstrapThatTheDiskRefusesCanBeRepeated() throws Exception {
    var disk = new MemoryDisk();
    TestNode node = nodes.start(disk);
    disk.setFault(attempted -> {
      if (attempted.path().startsWith("/data/log") && attempted.name().equals("sync")) {
        throw new IOException("No space left on device");
      }
    });

    assertThat(
            node.admin()
                .bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, Member.of(node.id()))))
        .isInstanceOfSatisfying(
            Answer.Refused.class,
            refused -> {
              assertThat(refused.problem().type()).isEqualTo("disk-full");
              assertThat(refused.problem().detail()).contains("No space left", "volume");
            });
    assertThat(ok(node.admin().status(false)).state()).isEqualTo(NodeStatus.BLANK);

    disk.setFault(_ -> {});
    ok(node.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, Member.of(node.id()))));
    assertThat(DiskNodes.put(node, "k").statusCode()).isEqualTo(200);
  }

  @Test
  void aSnapshotThatTheDiskRefusesIsSaidToBeAndTheNodeGoesOn() throws Exception {
    var disk = new MemoryDisk();
    TestNode node = nodes.born(disk);
    DiskNodes.put(node, "k");
    disk.setFault(attempted -> {
      if (attempted.path().startsWith("/data/snapshots")) {
        throw new IOException("No space left on device");
      }
    });
    var request = new AdminRequest.Snapshot(TestCluster.ID, 1);

    assertThat(node.admin().snapshot(request))
        .isInstanceOfSatisfying(
            Answer.Refused.class,
            refused -> {
              assertThat(refused.problem().type()).isEqualTo("disk-full");
              assertThat(refused.problem().detail()).contains("snapshot", "No space left");
            });
    assertThat(DiskNodes.put(node, "goes-on").statusCode()).isEqualTo(200);

    disk.setFault(_ -> {});
    assertThat(ok(node.admin().snapshot(request)).index()).isPositive();
  }
}
