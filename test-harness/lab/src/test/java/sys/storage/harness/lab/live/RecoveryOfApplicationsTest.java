package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sys.storage.harness.patience.Eventually.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * A cluster with a minimal spec, an archive and a user is reinstalled, and restored to random
 * targets of each kind. Each copy is compared with the writer's record.
 */
@Tag("cluster")
@Tag("slow")
@Live
class RecoveryOfApplicationsTest {

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String CLUSTER =
      """
      apiVersion: storage.sys/v1
      kind: RaftCluster
      metadata: {name: shop}
      spec:
        replicas: 1
        image: local/raft-node:latest
        backup: {archive: true, destination: {persistentVolumeClaim: {claimName: shop}}}
      """;
  private static final String USER =
      """
      apiVersion: storage.sys/v1
      kind: RaftUser
      metadata: {name: till, namespace: default}
      spec: {cluster: shop, prefixes: [{prefix: k}]}
      """;

  private static final int WRITES = 5;

  private final SplittableRandom random = new SplittableRandom(Long.getLong("test.seed", 1));
  private final List<Write> writes = new ArrayList<>();
  private final Laboratory laboratory;
  private final Clusters clusters;

  /** A write, and a time at which it was the last one. */
  private record Write(String value, String revision, Instant time) {}

  RecoveryOfApplicationsTest(Laboratory laboratory, Clusters clusters) {
    this.laboratory = laboratory;
    this.clusters = clusters;
  }

  private String raft(int expected, String... words) {
    return KubectlRaftTest.plugin(laboratory, expected, words);
  }

  private String password() {
    var secret =
        laboratory.kubernetes().secrets().inNamespace("default").withName("till-raft-user");
    return SecretTexts.read(await().atMost(LIMIT).until(secret::get, Objects::nonNull), "password")
        .orElseThrow();
  }

  private Write write() {
    String value = "value %d.".formatted(writes.size());
    String revision =
        raft(0, "etcdctl", "shop", "put", "k", value, "-w", "json")
            .replaceAll("(?s).*\"revision\":(\\d+).*", "$1");
    writes.add(new Write(value, revision, Instant.now()));
    return writes.getLast();
  }

  private Write anyWrite() {
    return writes.get(random.nextInt(writes.size()));
  }

  private void install(TestCluster shop) {
    shop.cluster().create(CLUSTER);
    laboratory.kubernetes().resource(USER).create();
    shop.awaitThat("the log is archived", LIMIT, () -> shop.reports("LogArchived", "Archiving"));
  }

  /** Restores through the plugin, and returns its report and the value of the key. */
  private String restore(String name, String... target) {
    var restored = new TestCluster(laboratory, name);
    clusters.afterwards(restored::close);
    String said =
        raft(
            0,
            Stream.concat(Stream.of("restore", "shop", name, "--apply"), Stream.of(target))
                .toArray(String[]::new));
    await().atMost(LIMIT).until(() -> !raft(0, "etcdctl", name, "user", "list").contains("till"));
    said += raft(0, "etcdctl", name, "get", "k");
    restored.delete();
    return said;
  }

  @Test
  void theHistoryAndTheLoginsContinueAndEachCopyHasWhatWasAskedFor() {
    assumeFalse(SharedLaboratory.isReal());
    assumeTrue(
        Commands.attempt(LIMIT, "sh", "-c", "command -v kubectl && command -v etcdctl").exitCode()
            == 0,
        "needs kubectl and etcdctl");
    var volume = new BackupVolume(laboratory, clusters, "shop");
    var shop = new TestCluster(laboratory, "shop");
    clusters.afterwards(shop::close);
    clusters.afterwards(() -> laboratory.kubernetes().resource(USER).delete());
    clusters.afterwards(() ->
        laboratory
            .kubernetes()
            .resources(RaftBackup.class)
            .inNamespace("default")
            .list()
            .getItems()
            .stream()
            .filter(it -> it.getSpec().cluster().equals("shop"))
            .forEach(it -> laboratory.kubernetes().resource(it).delete()));
    install(shop);
    String password = password();
    int saved = random.nextInt(WRITES);
    for (int i = 0; i < WRITES; i++) {
      write();
      if (i == saved) {
        assertThat(raft(0, "backup", "shop", "monday")).contains("monday.snapshot");
      }
    }

    shop.cluster().deleteResource();
    laboratory.kubernetes().resource(USER).delete();
    shop.deleteResource();
    shop.awaitThat(
        "the archive has stopped",
        () ->
            laboratory.kubernetes().pods().inNamespace("default").withName("shop-archive").get()
                == null);
    install(shop);
    assertThat(password()).isEqualTo(password);
    Write last = write();
    volume.awaitCopyOf(shop);
    assertThat(volume.backups())
        .as("the archive has not begun anew")
        .filteredOn(it -> it.startsWith("archive-"))
        .hasSize(1);
    assertThat(raft(0, "backups", "shop")).contains("monday").containsOnlyOnce("Any time from");

    assertThat(restore("latest")).contains(last.value());
    Write numbered = anyWrite();
    assertThat(restore("numbered", "--revision", numbered.revision()))
        .contains(numbered.value(), "etcd revision " + numbered.revision());
    Write timed = writes.get(random.nextInt(WRITES));
    assertThat(restore("timed", "--time=" + timed.time())).contains(timed.value());
    assertThat(restore("saved", "--backup=monday"))
        .contains(writes.get(saved).value(), "later writes, until");
    var never = new TestCluster(laboratory, "never");
    clusters.afterwards(never::close);
    assertThat(raft(1, "restore", "shop", "never", "--time=2100-01-01T00:00:00Z", "--apply"))
        .contains("the last moment that");
  }
}
