package sys.storage.raftcluster.operator.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import sys.storage.raftcluster.operator.report.ClusterGauges;
import sys.storage.raftcluster.operator.report.ClusterGauges.Figure;

/** Exports the metrics of each cluster. Thread-safe. */
final class ClusterMetrics implements ClusterGauges {

  /**
   * A metric that is not updated for this long is removed. Its cluster must have been deleted,
   * because the metrics of an existing cluster are updated more often.
   */
  private static final Duration DELETED_AFTER = Duration.ofMinutes(30);

  private final Map<Key, Known> known = new ConcurrentHashMap<>();
  private final MeterRegistry registry;
  private final LongSupplier nanos;

  private record Key(String namespace, String cluster, Figure figure) {}

  private record Known(Gauge gauge, AtomicLong value, AtomicLong seenNanos) {}

  /**
   * Creates the metrics.
   *
   * @param nanos a monotonic clock
   */
  ClusterMetrics(MeterRegistry registry, LongSupplier nanos) {
    this.registry = registry;
    this.nanos = nanos;
  }

  @Override
  public void set(String namespace, String cluster, Figure figure, long value) {
    Known found = known.computeIfAbsent(new Key(namespace, cluster, figure), this::register);
    found.value.set(value);
    found.seenNanos.set(nanos.getAsLong());
  }

  @Override
  public void remove(String namespace, String cluster, Figure figure) {
    Known found = known.remove(new Key(namespace, cluster, figure));
    if (found != null) {
      registry.remove(found.gauge);
    }
  }

  private Known register(Key key) {
    var value = new AtomicLong();
    return new Known(
        Gauge.builder(key.figure.metric(), value::get)
            .description(key.figure.description())
            .tag("namespace", key.namespace)
            .tag("raftcluster", key.cluster)
            .strongReference(true)
            .register(registry),
        value,
        new AtomicLong());
  }

  /** Forgets a cluster that was deleted, so that no alert is raised for it. */
  void forgetDeleted() {
    long now = nanos.getAsLong();
    known
        .values()
        .removeIf(
            one ->
                now - one.seenNanos.get() > DELETED_AFTER.toNanos()
                    && registry.remove(one.gauge) != null);
  }
}
