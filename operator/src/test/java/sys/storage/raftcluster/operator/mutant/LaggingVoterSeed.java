package sys.storage.raftcluster.operator.mutant;

import java.util.Map;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.model.LaggingVoterStory;

/** Plays the {@link LaggingVoterStory} in the world of a mutant, whatever the seed. */
public final class LaggingVoterSeed implements LongFunction<Map<String, String>> {

  @Override
  public Map<String, String> apply(long seed) {
    return PlannerSeed.verdict(LaggingVoterStory::play);
  }
}
