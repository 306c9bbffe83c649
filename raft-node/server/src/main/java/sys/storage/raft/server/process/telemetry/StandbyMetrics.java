package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;

/** Exports the cluster's role, such as primary or standby, and a standby's replication lag. */
public final class StandbyMetrics {

  private StandbyMetrics() {}

  public static void register(MeterRegistry registry, Supplier<StandbyStatus> status) {
    for (ClusterRole role : ClusterRole.values()) {
      Gauge.builder("raft.standby.role", () -> status.get().role().equals(role.wireName()) ? 1 : 0)
          .tag("role", role.wireName())
          .description("1 for the role that the cluster has")
          .register(registry);
    }
    Gauge.builder(
            "raft.standby.delay.seconds",
            () ->
                status
                    .get()
                    .copying()
                    .flatMap(Copying::delayMillis)
                    .map(millis -> millis / 1e3)
                    .orElse(Double.NaN))
        .description("The standby has every write of this age; NaN except on a standby's leader")
        .register(registry);
    Gauge.builder(
            "raft.former.etcd.answers",
            () ->
                status.get().promotion().flatMap(StandbyStatus.Promotion::etcdAnswersAt).isPresent()
                    ? 1
                    : 0)
        .description("1 while the etcd from which the cluster has taken over answers")
        .register(registry);
    Gauge.builder(
            "raft.standby.delay.revisions",
            () -> status.get().copying().map(it -> (double) it.delayRevisions()).orElse(Double.NaN))
        .description("Revisions that the standby lacks; NaN except on a standby's leader")
        .register(registry);
  }
}
