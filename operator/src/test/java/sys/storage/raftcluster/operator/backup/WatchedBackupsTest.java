package sys.storage.raftcluster.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.Watched;

/** More finished backups than the operator has memory for. */
class WatchedBackupsTest {

  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final Watched<RaftBackup> cache = WatchedBackups.create(10);
  private final ItemStore<RaftBackup> store = cache.newStore();

  private static RaftBackup backup(String namespace, int number, String phase) {
    RaftBackup backup =
        JSON.unmarshal(
            """
            {"metadata": {"namespace": "%s", "name": "b%d", "generation": 1, "resourceVersion": "1"},
             "spec": {"cluster": "demo"},
             "status": {"phase": "%s", "observedGeneration": 1, "name": "demo-/b", "startedAt": "%s"}}\
            """
                .formatted(namespace, number, phase, START.plusSeconds(number)),
            RaftBackup.class);
    backup
        .getMetadata()
        .getAnnotations()
        .put(BackupRecord.ANNOTATION, BackupRecord.textFor(backup));
    return backup;
  }

  private void add(String namespace, int number, String phase) {
    RaftBackup backup = backup(namespace, number, phase);
    store.put(store.getKey(backup), backup);
  }

  @Test
  void onlyTheNamespaceWithTheMostLosesItsFinishedBackups() {
    add("flood", 0, "Running");
    IntStream.range(1, 9).forEach(number -> add("flood", number, "Succeeded"));
    IntStream.range(0, 5).forEach(number -> add("modest", number, "Succeeded"));
    IntStream.range(9, 100).forEach(number -> add("flood", number, "Failed"));

    assertThat(cache.ofCluster("flood", "demo"))
        .extracting(it -> it.progress().phase())
        .containsExactly(BackupPhase.RUNNING);
    assertThat(cache.ofCluster("modest", "demo")).hasSize(5);
    assertThat(Stream.of("flood", "modest").map(cache::isComplete)).containsExactly(false, true);
  }

  @Test
  void theBackupsThatTheCacheLacksComeFromTheApiServer() throws IOException {
    var world = new DrillWorld();
    world.cluster("demo", "");
    IntStream.range(0, 120).forEach(number -> world.backup("demo", "stored-" + number));
    IntStream.range(0, 11).forEach(number -> add("default", number, "Succeeded"));

    assertThat(WatchedBackups.of(world.backup("stored-0"), "demo", cache, world.client))
        .hasSize(120);
  }

  @Test
  void aLongHistoryKeepsItsNewestAndItsOldestGoodBackup() {
    var cluster = new RaftCluster();
    cluster.getMetadata().setName("demo");
    cluster.setSpec(Specs.replicas(1));

    BackupHistory history =
        BackupHistory.of(
            cluster,
            IntStream.range(0, 2_500)
                .mapToObj(it -> backup("a", it, it < 1_200 ? "Succeeded" : "Failed")));

    assertThat(history.all()).hasSizeLessThan(500);
    assertThat(
            List.of(history.all().getFirst(), history.good().getFirst(), history.good().getLast()))
        .extracting(it -> it.getMetadata().getName())
        .containsExactly("b2499", "b1199", "b0");
  }
}
