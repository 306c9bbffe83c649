package sys.storage.raftcluster.operator.process.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;

/** Exports the metrics of each cluster. Thread-safe. */
final class ClusterMetrics implements ClusterGauges {

  private final Map<Key, Known> known = new ConcurrentHashMap<>();
  private final MeterRegistry registry;
  private final BiPredicate<String, String> exists;

  private record Key(String namespace, String cluster, Figure figure) {}

  private record Known(Gauge gauge, AtomicLong value) {}

  /**
   * Creates the metrics.
   *
   * @param exists whether a namespace has a RaftCluster of a name
   */
  ClusterMetrics(MeterRegistry registry, BiPredicate<String, String> exists) {
    this.registry = registry;
    this.exists = exists;
  }

  @Override
  public void set(String namespace, String cluster, Figure figure, long value) {
    Known found = known.computeIfAbsent(new Key(namespace, cluster, figure), this::register);
    found.value.set(value);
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
        value);
  }

  /** Forgets a cluster that was deleted, so that no alert is raised for it. */
  void forgetDeleted() {
    for (Key key : known.keySet()) {
      if (!exists.test(key.namespace, key.cluster)) {
        remove(key.namespace, key.cluster, key.figure);
      }
    }
  }
}
