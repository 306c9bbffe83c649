package sys.storage.raftcluster.operator.mutant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongFunction;
import sys.storage.raftcluster.operator.edits.GrantStory;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.pass.loop.TestOperator;

/** Like {@link PlannerSeed}, for teams in other namespaces. */
public final class GrantSeed implements LongFunction<Map<String, String>> {

  private static final int CHAPTERS = 8;

  @Override
  public Map<String, String> apply(long seed) {
    try (var story =
        new GrantStory(
            Files.createTempDirectory(Path.of("target"), "volumes"), TestOperator.types(), seed)) {
      for (int chapter = 0; chapter < CHAPTERS; chapter++) {
        story.chapter();
      }
      return Map.of();
    } catch (Broken broken) {
      return Map.of(
          PlannerSeed.KILLER, broken.rule(), PlannerSeed.TEXT, String.valueOf(broken.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
