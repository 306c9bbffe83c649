package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;

/** Backups by the operator, and clusters that begin with them. */
@Tag("cluster")
@Tag("slow")
@Live
class BackupTest {

  private static final String BACKUP =
      """
      apiVersion: storage.sys/v1
      kind: RaftBackup
      metadata: {name: %s, namespace: default}
      spec:
        cluster: saved
        destination: {persistentVolumeClaim: {claimName: %s}}
      """;

  /** A drill by the schedule begins with a minute. */
  private static final Duration DRILL = Duration.ofMinutes(3);

  private static void create(Laboratory laboratory, Clusters clusters, String yaml) {
    List<HasMetadata> objects =
        laboratory
            .kubernetes()
            .load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
            .items();
    objects.forEach(it -> laboratory.kubernetes().resource(it).create());
    clusters.afterwards(() -> objects.forEach(it -> laboratory.kubernetes().resource(it).delete()));
  }

  private static RaftBackupStatus status(Laboratory laboratory, String name) {
    return laboratory
        .kubernetes()
        .resources(RaftBackup.class)
        .inNamespace("default")
        .withName(name)
        .get()
        .progress();
  }

  @Test
  void aNewClusterBeginsWithABackup(Laboratory laboratory, Clusters clusters) throws Exception {
    TestCluster test = clusters.create("saved", 3);
    var _ = new BackupVolume(laboratory, clusters, "backups");
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);
      create(laboratory, clusters, BACKUP.formatted("first", "backups"));
      test.awaitThat("the backup is complete", () -> status(laboratory, "first").ended());
    }
    RaftBackupStatus made = status(laboratory, "first");
    assertThat(made.phase()).as(made.toString()).isEqualTo(BackupPhase.SUCCEEDED);
    assertThat(made.revision()).isGreaterThanOrEqualTo(100);
    assertThat(made.member()).isNotEqualTo(test.leader().name());
    test.assertNothingLost();

    var restored = new TestCluster(laboratory, "again");
    clusters.afterwards(restored::close);
    restored
        .cluster()
        .create(laboratory.parse(Definition.of("again", 3) + "  restoreFrom: {backup: first}\n"));
    restored.awaitReady(3);
    assertThat(restored.cluster().status().clusterId())
        .isNotEqualTo(test.cluster().status().clusterId());
    assertThat(restored.leader().revision()).isGreaterThan(made.revision());
    restored.awaitThat("the restore is reported", () -> restored.reports("Restored", "Restored"));
  }

  /** On the embedded control plane alone, where a volume is a directory that a test can change. */
  @Test
  void aFlippedBitIsFoundBeforeTheBackupIsNeeded(Laboratory laboratory, Clusters clusters)
      throws IOException {
    assumeFalse(SharedLaboratory.isReal());
    TestCluster test = clusters.create("tried", 1);
    var volume = new BackupVolume(laboratory, clusters, "tried");
    test.cluster()
        .patch(
            "{\"spec\":{\"backup\":{\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"tried\"}}}}}");
    create(
        laboratory,
        clusters,
        BACKUP.formatted("good", "tried").replace("cluster: saved", "cluster: tried"));
    test.awaitThat(
        "it was restored on trial", DRILL, () -> test.reports("BackupVerified", "Verified"));

    flipBit(volume.directory().resolve(status(laboratory, "good").name() + ".snapshot"));
    test.cluster().patch("{\"spec\":{\"backup\":{\"drill\":\"* * * * *\"}}}");
    test.awaitThat(
        "the damage is found", DRILL, () -> test.reports("BackupVerified", "BackupDamaged"));
  }

  private static void flipBit(Path path) throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    bytes[bytes.length / 2] ^= 1;
    Files.write(path, bytes);
  }

  /** On the embedded control plane alone, where a test sees what has been archived. */
  @Test
  void aNewClusterBeginsAtAMomentBetweenTwoBackups(Laboratory laboratory, Clusters clusters)
      throws Exception {
    assumeFalse(SharedLaboratory.isReal());
    TestCluster test = clusters.create("told", 3);
    var volume = new BackupVolume(laboratory, clusters, "told");
    test.cluster()
        .patch(
            "{\"spec\":{\"backup\":{\"archive\":true,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"told\"}}}}}");
    test.awaitThat("there is a backup to begin with", () -> !volume.backups().isEmpty());
    put(test, "one");
    volume.awaitCopyOf(test);
    Instant between = Instant.now();
    put(test, "two");
    volume.awaitCopyOf(test);
    String folder = "told-" + test.cluster().status().clusterId().substring(0, 8);
    test.delete(); // Nothing but the volume is left.

    var restored = new TestCluster(laboratory, "retold");
    clusters.afterwards(restored::close);
    String source =
        "  restoreFrom: {time: \"%s\", name: %s, destination: {persistentVolumeClaim: {claimName: told}}}\n"
            .formatted(between, folder);
    restored.cluster().create(laboratory.parse(Definition.of("retold", 3) + source));
    restored.awaitReady(3);
    try (var client = new KvClient(KvClientOptions.of(restored.apiAddresses()), restored.tls())) {
      assertThat(client.get("k", Consistency.LINEARIZABLE))
          .isInstanceOfSatisfying(
              Outcome.Done.class,
              done ->
                  assertThat((Optional<?>) done.value())
                      .flatMap(found -> ((KvReply.Value) found).value())
                      .contains("one"));
    }
  }

  @Test
  void theArchiveOfADeletedClusterHasItsLastWrite(Laboratory laboratory, Clusters clusters)
      throws Exception {
    assumeFalse(SharedLaboratory.isReal());
    TestCluster test = clusters.create("ended", 3);
    var volume = new BackupVolume(laboratory, clusters, "ended");
    test.cluster()
        .patch(
            "{\"spec\":{\"backup\":{\"archive\":true,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"ended\"}}}}}");
    test.awaitThat("the log is archived", () -> test.reports("LogArchived", "Archiving"));
    int acknowledged = 0;
    try (var client = new KvClient(KvClientOptions.of(test.apiAddresses()), test.tls())) {
      while (client.put("k", Integer.toString(acknowledged + 1).getBytes(StandardCharsets.UTF_8))
          instanceof Outcome.Done) {
        if (++acknowledged == 50) {
          test.cluster().deleteResource();
        }
      }
    }
    test.awaitThat(
        "the archive has stopped",
        () ->
            laboratory.kubernetes().pods().inNamespace("default").withName("ended-archive").get()
                == null);
    String archived =
        Commands.run(
            "bin/raft-node", "read-backup", "--store=" + volume.directory(), "--backup=ended", "k");
    assertThat(Integer.parseInt(archived.strip().lines().toList().getLast()))
        .isGreaterThan(50)
        .isGreaterThanOrEqualTo(acknowledged);
  }

  private static void put(TestCluster test, String value) {
    try (var client = new KvClient(KvClientOptions.of(test.apiAddresses()), test.tls())) {
      assertThat(client.put("k", value.getBytes(StandardCharsets.UTF_8)))
          .isInstanceOf(Outcome.Done.class);
    }
  }

  @Test
  void aVolumeThatIsMissingIsNamed(Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create("saved", 1);
    create(laboratory, clusters, BACKUP.formatted("nowhere", "missing"));
    test.awaitThat(
        "the condition names the claim",
        () ->
            status(laboratory, "nowhere").conditions().stream()
                .map(Condition::getMessage)
                .anyMatch(text -> text.contains("\"missing\" not found")));
    assertThat(Optional.of(status(laboratory, "nowhere").phase())).contains(BackupPhase.RUNNING);
  }
}
