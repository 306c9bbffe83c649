package sys.storage.raftcluster.operator.mutant;

import java.util.Map;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.model.Syncs;

/** Like {@link PlannerSeed}, for commands under repeated syncs. */
public final class SyncSeed implements LongFunction<Map<String, String>> {

  @Override
  public Map<String, String> apply(long seed) {
    return PlannerSeed.verdict(() -> Syncs.compare(seed));
  }
}
