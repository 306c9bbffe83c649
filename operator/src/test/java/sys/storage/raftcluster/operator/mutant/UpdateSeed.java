package sys.storage.raftcluster.operator.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.UpdateStory;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.pass.loop.TestOperator;

/** Like {@link PlannerSeed}, for the rules that need real pod templates. */
public final class UpdateSeed implements LongFunction<Map<String, String>> {

  @Override
  public Map<String, String> apply(long seed) {
    return PlannerSeed.verdict(() -> {
      try {
        play(new UpdateStory(cluster(), 3), seed);
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    });
  }

  private static void play(UpdateStory story, long seed) throws InterruptedException {
    story.store(212);
    story.apply("resources: {limits: {memory: 384Mi}}");
    story.passes((int) (seed % 5));
    story.evict("demo-1");
    for (int pass = 0; pass < 5; pass++) {
      story.passes(1);
      if (story.limits().contains("384Mi")) {
        throw new Broken("PodsHoldTheData", "212 MiB do not fit into each of " + story.limits());
      }
    }
    story.apply("resources: {limits: {memory: 2Gi}}", "replicas: 1");
    story.settle();
    if (story.outages() > 0) {
      throw new Broken("UpdateComesBeforeScaleIn", "the only voter was restarted");
    }
  }

  private static EditedCluster cluster() throws IOException {
    return new EditedCluster(
        Files.createTempDirectory(Path.of("target").toAbsolutePath(), "volumes"),
        TestOperator.types(),
        (client, nodes, clock) ->
            TestOperator.of(new ApiServerWrites(client, clock), nodes, clock));
  }
}
