package sys.storage.raftcluster.operator.process.metrics;

import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.MemberRole;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.report.ActionDescriptions;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;
import sys.storage.raftcluster.operator.pass.report.PassResult;
import sys.storage.raftcluster.operator.process.turns.Lane;
import sys.storage.raftcluster.operator.process.turns.Turns;

/** What the operator did, for Prometheus. Labels take a small fixed set of values. */
public final class OperatorMetrics {

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Timer passes =
      Timer.builder("raftcluster_operator_pass")
          .description("Duration of one reconciliation of one cluster")
          .register(registry);

  private final ClusterMetrics clusters;

  /**
   * Creates the metrics.
   *
   * @param exists whether a namespace has a RaftCluster of a name
   */
  public OperatorMetrics(Turns turns, BiPredicate<String, String> exists) {
    clusters = new ClusterMetrics(registry, exists);
    for (Lane lane : Lane.values()) {
      Gauge.builder("raftcluster_operator_queue_length", () -> turns.waiting(lane))
          .description("Number of passes that wait for their turn, by kind of work")
          .tag("lane", lane.label())
          .register(registry);
      Gauge.builder(
              "raftcluster_operator_queue_wait_seconds",
              () -> turns.longestWait(lane).toMillis() / 1000.0)
          .description("How long the oldest pass has waited for its turn, by kind of work")
          .tag("lane", lane.label())
          .register(registry);
    }
    Gauge.builder("raftcluster_operator_heap_used_bytes", Heap::usedBytes)
        .description("Heap in use, including garbage")
        .register(registry);
    Gauge.builder("raftcluster_operator_heap_limit_bytes", Runtime.getRuntime()::maxMemory)
        .description("The most heap that the operator can use: half of its container's limit")
        .register(registry);
    Gauge.builder("raftcluster_operator_heap_live_ratio", Heap::liveShare)
        .description(
            "Share of the heap for lasting objects that was still in use after the latest full"
                + " collection, or 0 before the first")
        .register(registry);
  }

  /** Returns the metrics in the Prometheus text format. */
  public String scrape() {
    clusters.forgetDeleted();
    return registry.scrape();
  }

  public ClusterMetrics clusters() {
    return clusters;
  }

  /** Exports what the cluster's status says about the placement of its voters. */
  public void recordPlacement(RaftCluster cluster) {
    String reason =
        Stream.ofNullable(cluster.getStatus())
            .flatMap(status -> status.conditions().stream())
            .filter(it -> it.getType().equals(RaftClusterStatus.FAULT_TOLERANT))
            .map(Condition::getReason)
            .findFirst()
            .orElse("");
    clusters.set(
        cluster,
        Figure.MAJORITY_ON_ONE_NODE,
        reason.equals(HealthReason.MAJORITY_ON_ONE_NODE.text()));
    clusters.set(
        cluster,
        Figure.MAJORITY_IN_ONE_ZONE,
        reason.equals(HealthReason.MAJORITY_IN_ONE_ZONE.text()));
  }

  /**
   * Exports how many members have lost their volume. The status cannot tell, because it names only
   * the worst problem. The claims that a scale-in has retained do not count.
   */
  public void recordVolumes(
      RaftCluster cluster, Collection<ObservedClaim> claims, ObservedTopology topology) {
    long listed =
        Stream.ofNullable(cluster.getStatus())
            .flatMap(status -> status.members().stream())
            .filter(member -> member.role() != MemberRole.READ_REPLICA)
            .count();
    long members = Math.max(cluster.getSpec().replicas(), listed);
    clusters.set(
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        Figure.LOST_VOLUMES,
        claims.stream()
            .filter(claim -> claim.ordinal() < members)
            .filter(claim ->
                claim.lost()
                    || topology.volumeOf(claim).filter(ObservedVolume::lacksHost).isPresent())
            .count());
  }

  public void recordPass(long nanos) {
    passes.record(nanos, TimeUnit.NANOSECONDS);
  }

  public void recordAction(PassResult passed) {
    if (passed.action() instanceof Action.Settled) {
      return;
    }
    Counter.builder("raftcluster_operator_actions")
        .description("Number of actions by kind and of holds by reason, with their outcome")
        .tag("action", ActionDescriptions.reason(passed.action()).text())
        .tag("outcome", name(passed.outcome()))
        .register(registry)
        .increment();
  }

  private static String name(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Pending _ -> "held";
      case Outcome.Done _ -> "done";
      case Outcome.TryAgain _ -> "try-again";
      case Outcome.Failed _ -> "failed";
    };
  }
}
