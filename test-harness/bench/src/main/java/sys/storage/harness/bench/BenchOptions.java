package sys.storage.harness.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import sys.storage.harness.bench.compare.StoreStarter;

/**
 * The options of a benchmark run.
 *
 * @param resource the manifest of the cluster to measure, which must have three replicas
 * @param parts the benchmarks to run, in order. The comparisons with etcd always run first, and use
 *     no Kubernetes cluster. The replica and standby benchmarks always run next
 * @param quick whether to make the measurements short
 * @param runs how often each measurement runs
 * @param states the data sets of the snapshot benchmark, from smallest to largest
 * @param directory where the results are written
 * @param delay the round-trip time between a primary and its standby
 * @param switches how often the primary role moves to the standby and back
 * @param megabytes the size of the values in the large benchmark
 * @param stores the stores that are measured where each store runs on its own
 * @param single whether the large benchmark only loads one member and saves its snapshot
 * @param minutes how long the control plane runs on each store
 */
public record BenchOptions(
    Path resource,
    List<Part> parts,
    boolean quick,
    int runs,
    List<State> states,
    Path directory,
    Duration delay,
    int switches,
    int megabytes,
    List<StoreStarter.Kind> stores,
    boolean single,
    int minutes) {

  /** A benchmark that can be run on its own. */
  public enum Part {
    FEATURES,
    GROWTH,
    ORDINARY,
    LIFETIME,
    PAUSES,
    CONTROL_PLANE,
    LARGE,
    STEADY_STATE,
    FAILOVER,
    RECONFIGURATION,
    SNAPSHOT,
    BACKUP,
    SCALE,
    REPLICAS,
    STANDBY,
    COMPARE;

    /** Returns the name on the command line, such as {@code steady-state}. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** A data set: a number of keys whose values all have the same size. */
  public record State(int keys, int valueBytes) {

    String text() {
      return "%,d keys of %,d bytes".formatted(keys, valueBytes);
    }
  }

  public BenchOptions {
    parts = List.copyOf(parts);
    states = List.copyOf(states);
    stores = List.copyOf(stores);
  }
}
