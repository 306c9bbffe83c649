package sys.storage.harness.scenarios.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * @param resource the cluster that is measured, with three replicas
 * @param parts what is measured, in this order; those beside etcd come first, without a cluster of
 *     the laboratory
 * @param quick short runs in place of long ones
 * @param runs how often each thing is measured
 * @param states what the cluster holds when snapshots are measured, from small to large
 * @param directory where the results go
 * @param delay the round trip between a primary and its standby
 * @param switches how often the primary's role goes to the standby and back
 */
public record BenchOptions(
    Path resource,
    List<Part> parts,
    boolean quick,
    int runs,
    List<State> states,
    Path directory,
    Duration delay,
    int switches) {

  /** What can be measured alone. */
  public enum Part {
    ORDINARY,
    STEADY_STATE,
    FAILOVER,
    RECONFIGURATION,
    SNAPSHOT,
    BACKUP,
    SCALE,
    REPLICAS,
    STANDBY,
    COMPARE;

    /** The word for it on the command line, such as {@code steady-state}. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** So many keys with values of one length. */
  public record State(int keys, int valueBytes) {

    String text() {
      return "%,d keys of %,d bytes".formatted(keys, valueBytes);
    }
  }

  public BenchOptions {
    parts = List.copyOf(parts);
    states = List.copyOf(states);
  }
}
