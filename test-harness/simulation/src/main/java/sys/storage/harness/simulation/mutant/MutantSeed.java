package sys.storage.harness.simulation.mutant;

import java.util.Map;
import java.util.function.BiFunction;
import sys.storage.harness.simulation.RunReport;
import sys.storage.harness.simulation.SeedRun;
import sys.storage.harness.simulation.SimulationFailure;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.runs.standby.EtcdMoveRun;
import sys.storage.harness.simulation.runs.standby.StandbyRun;
import sys.storage.harness.simulation.runs.state.StateRun;
import sys.storage.harness.simulation.runs.watch.WatchRun;

/**
 * Runs a seed inside a mutant's class loader. The result uses only JDK types, because this
 * project's classes are different classes outside that loader.
 */
public final class MutantSeed implements BiFunction<String, Long, Map<String, String>> {

  static final String EVENTS = "events";
  static final String HASH = "hash";

  /** The key for the check that detected the mutant; absent if none did. */
  static final String KILLER = "killer";

  static final String TEXT = "text";

  /**
   * @param simulation the name of a {@link Simulation}
   */
  @Override
  public Map<String, String> apply(String simulation, Long seed) {
    return switch (Simulation.valueOf(simulation)) {
      case CLUSTER -> playCluster(seed);
      case STATE -> play(() -> new StateRun(seed).run());
      case WATCHES -> play(() -> new WatchRun(seed).run());
      case ETCD_MOVES -> play(() -> new EtcdMoveRun(seed).run());
      case STANDBYS ->
          play(() -> {
            var _ = new StandbyRun(seed).run();
          });
    };
  }

  private static Map<String, String> play(Runnable run) {
    try {
      run.run();
      return Map.of();
    } catch (Violation violation) {
      return Map.of(KILLER, violation.invariant(), TEXT, String.valueOf(violation.getMessage()));
    }
  }

  private static Map<String, String> playCluster(long seed) {
    try {
      RunReport report = new SeedRun(seed).run();
      return Map.of(EVENTS, Long.toString(report.events()), HASH, Long.toHexString(report.hash()));
    } catch (SimulationFailure failure) {
      Throwable cause = failure;
      for (Throwable next = failure; next != null; next = next.getCause()) {
        cause = next;
      }
      return Map.of(
          EVENTS,
          Long.toString(failure.events()),
          KILLER,
          cause instanceof Violation violation
              ? violation.invariant()
              : cause.getClass().getSimpleName(),
          TEXT,
          String.valueOf(cause.getMessage()));
    }
  }
}
