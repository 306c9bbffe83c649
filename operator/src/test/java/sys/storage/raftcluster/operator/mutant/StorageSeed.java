package sys.storage.raftcluster.operator.mutant;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.model.Incidents;
import sys.storage.raftcluster.operator.model.Layout;
import sys.storage.raftcluster.operator.model.Sequence;

/** Like {@link NodesSeed}, with moves of storage. */
public final class StorageSeed implements LongFunction<Map<String, String>> {

  @Override
  public Map<String, String> apply(long seed) {
    var random = new SplittableRandom(seed);
    return PlannerSeed.verdict(() ->
        Sequence.on(Layout.any(random)).play(Incidents.list(random, Incidents::anyWithMoves)));
  }
}
