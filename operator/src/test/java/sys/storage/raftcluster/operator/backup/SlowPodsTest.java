package sys.storage.raftcluster.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.BackupPhase;

class SlowPodsTest {

  private final DrillWorld world = new DrillWorld();

  @Test
  void aBackupOutlastsItsDeadlineOnlyWhileItsBytesMove() throws IOException {
    world.cluster("demo", "");
    world.order("demo", "slow");
    world.backupPass("slow");
    world.backupPass("slow");

    world.podRuns("raft-backup-slow", true);
    world.later(Duration.ofHours(7));
    world.backupPass("slow");
    assertThat(world.backup("slow").progress().phase()).isEqualTo(BackupPhase.RUNNING);

    world.podRuns("raft-backup-slow", false);
    world.backupPass("slow");
    assertThat(world.backup("slow").progress().phase()).isEqualTo(BackupPhase.FAILED);
  }
}
