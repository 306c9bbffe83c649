package sys.storage.harness.simulation;

import java.util.function.LongConsumer;
import sys.storage.harness.simulation.world.node.Probe;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.SafetyMode;

/** Runs a seed for the measurement of branch coverage, which loads this class by its name. */
public final class SeedVariants implements LongConsumer {

  /** The unsafe modes and the trace have branches of their own. One seed in this many uses them. */
  private static final int INTERVAL = 20;

  @Override
  public void accept(long seed) {
    if (seed % INTERVAL != 0) {
      new SeedRun(seed).run();
      return;
    }
    Probe tracing =
        new Probe() {
          @Override
          public void created(RaftCore core) {
            core.traceTo(_ -> {});
          }
        };
    for (SafetyMode mode : SafetyMode.values()) {
      new SeedRun(seed, mode, tracing).run();
    }
  }
}
