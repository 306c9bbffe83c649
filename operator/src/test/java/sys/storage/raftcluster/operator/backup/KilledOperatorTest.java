package sys.storage.raftcluster.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.RaftBackupStatus;

/** Operators that are killed after each of their calls while a backup is made. */
class KilledOperatorTest {

  private static final int PASSES = 4;

  private final DrillWorld world = new DrillWorld();

  /** Lets operators look at a backup; the first of them has so many calls. */
  private boolean isKilled(String backup, int calls) {
    boolean killed = false;
    world.incidents.killAfter(calls);
    for (int pass = 0; pass < PASSES; pass++) {
      try {
        world.backupPass(backup);
      } catch (KubernetesClientException e) {
        killed = true;
        world.incidents.killAfter(Integer.MAX_VALUE);
      }
    }
    world.incidents.killAfter(Integer.MAX_VALUE);
    return killed;
  }

  @Test
  void theNextOneGoesOnWithTheSameBackup() throws IOException {
    world.cluster("demo", "");
    int calls = 0;
    boolean killed = true;
    while (killed) {
      String name = "killed-" + calls;
      String pod = "raft-backup-" + name;
      world.order("demo", name);
      killed = isKilled(name, calls);
      assertThat(world.podNamed(pod).orElseThrow().getSpec().getContainers().getFirst().getArgs())
          .contains("--order=" + world.backup(name).getMetadata().getUid());

      world.podEnds(pod, "{\"name\": \"demo-1b2c3d4e/%s\", \"revision\": 7}".formatted(name));
      killed |= isKilled(name, calls);
      RaftBackupStatus made = world.backup(name).progress();
      assertThat(made.phase()).isEqualTo(BackupPhase.SUCCEEDED);
      assertThat(made.location())
          .isEqualTo("pvc://backups/demo-1b2c3d4e/%s.snapshot".formatted(name));
      assertThat(world.podNamed(pod)).isEmpty();
      calls++;
    }
    assertThat(calls).as("calls of a backup").isGreaterThan(5);
  }
}
