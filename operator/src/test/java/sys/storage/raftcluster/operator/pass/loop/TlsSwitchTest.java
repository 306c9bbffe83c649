package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.TlsStory;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/**
 * A running cluster goes to TLS and back, and its members can speak with each other all the time.
 * {@code make suite NAME=test-edits} does it more often.
 */
@Tag("long")
class TlsSwitchTest {

  private static final int CHAPTERS =
      Math.clamp(Integer.getInteger("edits.sequences", 0) / 20, 4, 200);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noMemberIsCutOff(boolean bootstrapped, @TempDir Path volumes)
      throws IOException, InterruptedException {
    var story = new TlsStory(cluster(volumes), 1);
    story.begin(bootstrapped);
    for (int chapter = 0; chapter < CHAPTERS; chapter++) {
      story.chapter();
    }
  }

  @Test
  void encryptedTurnsTrueOnlyWhenEveryMemberRefusesPlainText(@TempDir Path volumes)
      throws IOException, InterruptedException {
    var story = new TlsStory(cluster(volumes), 1);
    story.begin(false);

    assertThat(story.refusesPlainTextOnceReported()).isTrue();
  }

  private static EditedCluster cluster(Path volumes) throws IOException {
    return new EditedCluster(
        volumes,
        TestOperator.types(),
        (client, nodes, clock) ->
            TestOperator.of(new ApiServerWrites(client, clock), nodes, clock));
  }
}
