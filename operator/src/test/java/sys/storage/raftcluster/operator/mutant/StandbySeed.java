package sys.storage.raftcluster.operator.mutant;

import java.util.Map;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.model.Switches;

/** Like {@link PlannerSeed}, for a cluster that changes its role. */
public final class StandbySeed implements LongFunction<Map<String, String>> {

  @Override
  public Map<String, String> apply(long seed) {
    try {
      new Switches(seed).play();
      return Map.of();
    } catch (Broken broken) {
      return Map.of(
          PlannerSeed.KILLER, broken.rule(), PlannerSeed.TEXT, String.valueOf(broken.getMessage()));
    }
  }
}
