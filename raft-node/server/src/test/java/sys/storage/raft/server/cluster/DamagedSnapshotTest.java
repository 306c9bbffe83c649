package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.DiskNodes;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.Maintenance;
import sys.storage.raft.server.testing.TestCluster;

/** A running member replaces a damaged snapshot, although no entry follows that snapshot. */
class DamagedSnapshotTest {

  private final DiskNodes nodes = new DiskNodes().withEtcd();
  private final MemoryDisk disk = new MemoryDisk();
  private final TestNode node;
  private final Path file;
  private final byte[] intact;

  DamagedSnapshotTest() throws Exception {
    node = nodes.born(disk);
    await()
        .atMost(PATIENCE)
        .until(() ->
            node.process().node().view().orElseThrow().featureLevel() == FeatureLevel.HIGHEST);
    DiskNodes.put(node, "k");
    ok(node.admin().snapshot(new AdminRequest.Snapshot(TestCluster.ID, 1)));
    file = disk.files(path -> path.startsWith("/data/snapshots")).getFirst();
    intact = disk.content(file).clone();
  }

  @AfterEach
  void close() throws IOException {
    nodes.close();
  }

  private void damage(int kind, Random random) throws IOException {
    switch (kind % 4) {
      case 0 -> disk.flip(file, random.nextInt(8 * intact.length));
      case 1 -> disk.replace(file, Arrays.copyOf(intact, random.nextInt(intact.length)));
      case 2 -> disk.replace(file, Arrays.copyOf(intact, intact.length + 1 + random.nextInt(99)));
      default -> disk.delete(file);
    }
  }

  private boolean isIntact() throws IOException {
    return disk.exists(file) && Arrays.equals(disk.content(file), intact);
  }

  @Test
  void anIdleMemberFindsAndRepairsAnyDamage() throws Exception {
    var random = new Random(1);
    try (var log = new LogWatch()) {
      for (int kind = 0; kind < 12; kind++) {
        damage(kind, random);
        await().atMost(PATIENCE).until(this::isIntact);
      }
      assertThat(log.messages()).anyMatch(line -> line.startsWith(file + " is damaged"));
    }
  }

  @Test
  void aBackupRightAfterTheDamageIsWhole() throws Exception {
    byte[] expected = Maintenance.call(node, Maintenance::save);
    var random = new Random(2);
    for (int kind = 0; kind < 20; kind++) {
      damage(kind, random);

      assertThat(Maintenance.call(node, Maintenance::save)).isEqualTo(expected);
      assertThat(disk.content(file)).isEqualTo(intact);
    }
  }

  @Test
  void damageOnAFullVolumeIsAnAlarmAtAllMembersUntilThereIsRoom() throws Exception {
    TestNode learner = nodes.startLearner(new MemoryDisk());
    long configuration = ok(node.admin().status(true)).configuration().index();
    ok(
        node.admin()
            .addLearner(
                new AdminRequest.AddLearner(
                    TestCluster.ID, 1, configuration, Member.of(learner.id()))));
    List<TestNode> both = List.of(node, learner);

    disk.setUsableBytes(0);
    Maintenance.awaitAlarms(both, Maintenance.alarm(node, AlarmType.NOSPACE));
    disk.flip(file, 999);
    Maintenance.awaitAlarms(
        both,
        Maintenance.alarm(node, AlarmType.CORRUPT),
        Maintenance.alarm(node, AlarmType.NOSPACE));

    disk.setUsableBytes(1L << 30);
    Maintenance.awaitAlarms(both);
  }
}
