package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.UpdateStory;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/** An update is carried out safely, or is refused before it does harm. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SafeUpdateTest {

  private static final String BROKEN = "local/busybox:1";

  private final ResourceTypes types;

  SafeUpdateTest() throws IOException {
    types = TestOperator.types();
  }

  @Test
  void aLimitBelowTheDataIsRefusedUntilItHasTheNamedSize(@TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, 3);
    List<String> pods = story.podUids();
    story.store(212);
    story.apply(limit("384Mi"));
    story.until(() -> story.condition("Stalled").startsWith("True"));
    assertThat(story.condition("Stalled")).contains("MemoryTooSmall", "at least 704Mi");
    assertThat(story.condition("Ready")).startsWith("True");

    story.apply(limit("1Gi"));
    story.settle();
    assertThat(story.podUids()).isEqualTo(pods);

    story.apply(limit("704Mi"));
    story.settle();
    assertThat(story.limits()).containsOnly("704Mi");
  }

  @Test
  void noNewPodGetsARefusedTemplate(@TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, 1);
    story.store(212);
    story.apply(limit("384Mi"), "replicas: 3", "readReplicas: 1", "image: " + BROKEN);
    story.until(() -> story.voters().size() == 3);
    story.evict("demo-1");
    story.passes(3);
    assertThat(story.limits()).hasSize(4).containsOnly("1Gi");
    assertThat(story.images()).doesNotContain(BROKEN);
  }

  @Test
  void aClusterWakesWithItsFormerMemoryUntilKeysAreDeleted(@TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, 1);
    story.store(212);
    story.apply("replicas: 0");
    story.settle();
    story.apply(limit("384Mi"));
    story.passes(3);
    assertThat(story.condition("UpToDate")).startsWith("False MemoryTooSmall");
    story.apply("replicas: 1");
    story.until(() -> story.condition("Ready").startsWith("True"));
    assertThat(story.limits()).containsOnly("1Gi");

    story.store(50);
    story.settle();
    assertThat(story.limits()).containsOnly("384Mi");
  }

  @Test
  void anUpdateThatTheDataOutgrowsIsUndone(@TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, 3);
    story.store(50);
    story.apply(limit("384Mi"));
    story.until(() -> story.limits().contains("384Mi"));
    List<String> pods = story.podUids();
    story.store(100);
    story.passes(10);
    assertThat(story.limits()).containsOnly("1Gi");
    assertThat(story.podUids()).filteredOn(pods::contains).hasSize(2);
    assertThat(story.condition("Degraded")).startsWith("True MemoryTooSmall");

    story.store(50);
    story.settle();
    assertThat(story.limits()).containsOnly("384Mi");
  }

  @Test
  void aClusterThatFillsUpAfterAReductionStillGetsUpdates(@TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, 1);
    story.apply(limit("384Mi"));
    story.settle();
    List<String> pods = story.podUids();
    story.store(100);
    story.apply("electionTimeoutMs: 700");
    story.settle();
    assertThat(story.podUids()).doesNotContainAnyElementsOf(pods);
    assertThat(story.limits()).containsOnly("384Mi");
  }

  @ParameterizedTest
  @CsvSource({"1, 3, true", "2, 3, false", "3, 1, false"})
  void membersRestartWhileTheClusterHasItsLargerSize(
      int from, int to, boolean tls, @TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, from);
    story.apply("replicas: " + to, limit("2Gi"), tls ? "tls: {selfSigned: true}" : "");
    story.settle();
    assertThat(story.limits()).hasSize(to).containsOnly("2Gi");
    assertThat(story.outages()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"3, 3, 2", "3, 1, 2"})
  void aBrokenImageSparesTheQuorumAndRevertingHeals(
      int from, int to, int spared, @TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, from);
    List<String> pods = story.podUids();
    story.apply("image: " + BROKEN, "replicas: " + to);
    story.until(() -> story.condition("Stalled").startsWith("True ImagePull"));
    assertThat(story.voters()).hasSize(from);
    assertThat(story.podUids()).filteredOn(pods::contains).hasSize(spared);

    story.apply(UpdateStory.GOOD_IMAGE, "replicas: " + from);
    assertThat(story.settle()).as("passes").isLessThan(10);
    assertThat(story.images()).doesNotContain(BROKEN);
    assertThat(story.podUids()).filteredOn(pods::contains).hasSize(spared);
  }

  @ParameterizedTest
  @CsvSource({"1", "3"})
  void aFailedRaiseOfAFullClusterCanBeRolledBack(int voters, @TempDir Path volumes)
      throws Exception {
    UpdateStory story = story(volumes, voters);
    story.store(425);
    story.apply(limit("2Gi"), "image: " + BROKEN);
    story.until(() -> story.images().contains(BROKEN));
    story.passes(3);
    story.apply(limit("1Gi"), UpdateStory.GOOD_IMAGE);
    story.passes(2);
    assertThat(story.condition("UpToDate")).doesNotContain("MemoryTooSmall");
    story.settle();
    assertThat(story.limits()).containsOnly("1Gi");

    story.apply(limit("2Gi"));
    story.settle();
    story.apply(limit("1Gi"));
    story.passes(2);
    assertThat(story.condition("UpToDate")).contains("MemoryTooSmall");
  }

  @Test
  void aMoveOfStorageWaitsWhileTheMemoryIsRefused(@TempDir Path volumes) throws Exception {
    UpdateStory story = story(volumes, 3);
    List<String> pods = story.podUids();
    story.store(212);
    story.apply(limit("384Mi"), "storageClassName: fast", "replaceVolumes: true");
    story.until(() -> story.condition("Stalled").startsWith("True MemoryTooSmall"));
    story.passes(10);
    assertThat(story.podUids()).containsAll(pods);
    assertThat(story.condition("Ready")).startsWith("True");

    story.apply(limit("1Gi"));
    story.settle();
    assertThat(story.podUids()).doesNotContainAnyElementsOf(pods);
  }

  private static String limit(String size) {
    return "resources: {limits: {memory: %s}}".formatted(size);
  }

  private UpdateStory story(Path volumes, int replicas) throws InterruptedException {
    return new UpdateStory(
        new EditedCluster(
            volumes,
            types,
            (client, nodes, clock) ->
                TestOperator.of(new ApiServerWrites(client, clock), nodes, clock)),
        replicas);
  }
}
