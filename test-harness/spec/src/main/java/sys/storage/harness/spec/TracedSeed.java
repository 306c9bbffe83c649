package sys.storage.harness.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import sys.storage.harness.simulation.SeedRun;
import sys.storage.harness.simulation.SimulationFailure;
import sys.storage.harness.simulation.world.node.Probe;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.SafetyMode;

/**
 * Runs a seed of the simulator and returns its trace. A mutant's class loader can load this class.
 */
public final class TracedSeed implements LongFunction<List<String>> {

  @Override
  public List<String> apply(long seed) {
    var lines = new ArrayList<String>();
    Probe tracing =
        new Probe() {
          @Override
          public void created(RaftCore core) {
            core.traceTo(lines::add);
          }
        };
    try {
      new SeedRun(seed, SafetyMode.SAFE, tracing).run();
    } catch (SimulationFailure _) {
      // The simulator's verdict only ends the trace. TLC must find the fault by itself.
    }
    return lines;
  }
}
