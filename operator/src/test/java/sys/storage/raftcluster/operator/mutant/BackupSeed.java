package sys.storage.raftcluster.operator.mutant;

import java.util.Map;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.edits.BackupStory;
import sys.storage.raftcluster.operator.model.Broken;

/** Like {@link PlannerSeed}, for the backups of a cluster. */
public final class BackupSeed implements LongFunction<Map<String, String>> {

  private final BackupStory story = new BackupStory();

  @Override
  public Map<String, String> apply(long seed) {
    try {
      story.play(seed);
      return Map.of();
    } catch (Broken broken) {
      return Map.of(
          PlannerSeed.KILLER, broken.rule(), PlannerSeed.TEXT, String.valueOf(broken.getMessage()));
    }
  }
}
