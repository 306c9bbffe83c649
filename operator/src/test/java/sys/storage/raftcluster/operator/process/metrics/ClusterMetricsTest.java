package sys.storage.raftcluster.operator.process.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;

class ClusterMetricsTest {

  @Test
  void theBackupsOfADeletedClusterAreForgotten() {
    var registry = new SimpleMeterRegistry();
    var backups = new ClusterMetrics(registry, (_, name) -> name.equals("demo"));
    backups.set("default", "demo", Figure.NEWEST_BACKUP, 7);
    backups.set("default", "demo", Figure.NEWEST_BACKUP, 8);
    backups.set("default", "gone", Figure.NEWEST_BACKUP, 9);
    backups.set("default", "demo", Figure.NEWEST_BACKUP, 10);

    backups.forgetDeleted();

    assertThat(registry.getMeters()).hasSize(1);
    assertThat(
            registry
                .get("raftcluster_newest_backup_timestamp_seconds")
                .tag("raftcluster", "demo")
                .gauge()
                .value())
        .isEqualTo(10);
  }
}
