package sys.storage.raftcluster.operator.pass.loop;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.LifeStory;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/**
 * No disk is lost by installing, removing, upgrading and deleting in any order. {@code make
 * test-edits} does it more often.
 */
@Tag("long")
class LifecycleTest {

  private static final long SEED = Long.getLong("edits.seed", 1);
  private static final int STORIES =
      Math.clamp(Integer.getInteger("edits.sequences", 0) / 20, 4, 2000);
  private static final int CHAPTERS = 5;

  @Test
  void theDisksAreAlwaysThere(@TempDir Path volumes) throws IOException, InterruptedException {
    ResourceTypes types = TestOperator.types();
    for (int i = 0; i < STORIES; i++) {
      long seed = SEED + i;
      var story = new LifeStory(cluster(types, volumes), seed);
      try {
        story.begin();
        for (int chapter = 0; chapter < CHAPTERS; chapter++) {
          story.chapter();
        }
      } catch (RuntimeException | Broken e) {
        throw new IllegalStateException(
            "make suite NAME=test-edits SEED=%d SEQUENCES=1".formatted(seed), e);
      }
    }
  }

  private static EditedCluster cluster(ResourceTypes types, Path volumes) {
    return new EditedCluster(
        volumes,
        types,
        (client, nodes, clock) ->
            TestOperator.of(new ApiServerWrites(client, clock), nodes, clock));
  }
}
