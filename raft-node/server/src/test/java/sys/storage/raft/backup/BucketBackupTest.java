package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.store.MemoryBucket;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** Backups from real members into a bucket, while members, clocks and other users interfere. */
@Tag("long")
class BucketBackupTest {

  /** Three parts: the upload begins before the member has sent the last one. */
  private static final int MEGABYTES = 35;

  private final MemoryBucket bucket = new MemoryBucket();
  private final StoreBackups backups = new StoreBackups(bucket.open());
  private final Path directory;
  private final TestCluster cluster;

  BucketBackupTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.cluster = TestCluster.of(directory.resolve("first"), 1);
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
    backups.store().close();
    bucket.close();
  }

  private String backUp(String name, int clockErrorDays) throws Exception {
    assertThat(Http.put(cluster.leader().api().resolve("/kv/k"), name).statusCode()).isEqualTo(200);
    return backups.make(
        name,
        cluster.leader().adminUri(),
        Clock.offset(Clock.systemUTC(), Duration.ofDays(clockErrorDays)));
  }

  @Test
  void aMemberThatStopsBeforeOrDuringTheUploadLeavesNoPartialBackup() throws Exception {
    String good = backUp("monday", 0);
    try (KvClient client = cluster.client()) {
      for (int i = 0; i < MEGABYTES; i++) {
        assertThat(client.put("large-" + i, new byte[1_000_000])).isInstanceOf(Outcome.Done.class);
      }
    }

    for (String step : List.of("HEAD", "PUT")) {
      bucket.stopAtNext(step, () -> cluster.stop("n0"));
      assertThatThrownBy(() -> backUp("tuesday", 0)).hasMessageContaining("does not answer");
      assertThat(backups.store().list("demo-11111111"))
          .containsExactly(good + ".json", good + ".snapshot");
      assertThat(bucket.unfinishedUploads()).isZero();
      cluster.start("n0");
    }

    assertThat(backups.check(backUp("tuesday", 0))).isGreaterThan(MEGABYTES * 1_000_000L);
  }

  @Test
  void twoClustersOfOneNameKeepEachOthersBackups() throws Exception {
    String foreign;
    try (var other = new TestCluster(directory.resolve("other"))) {
      TestNode member = other.start("n0");
      TestCluster.ok(
          member
              .admin()
              .bootstrap(new AdminRequest.Bootstrap(new UUID(0, 2), 1, other.member("n0"))));
      foreign = backups.make("monday", other.leader().adminUri(), Clock.systemUTC());
    }

    for (String day : List.of("monday", "tuesday", "wednesday")) {
      assertThat(backUp(day, 0)).isNotEqualTo(foreign);
    }

    assertThat(backups.check(foreign)).isPositive();
  }

  @Test
  void aWrongClockDoesNotChangeWhichBackupsAreTheNewest() throws Exception {
    String oldest = backUp("monday", 400);
    String middle = backUp("tuesday", 0);
    String newest = backUp("wednesday", -400);

    assertThat(backups.check(middle)).isPositive();
    assertThat(backups.check(newest)).isPositive();
    assertThatThrownBy(() -> backups.check(oldest)).hasMessageContaining("there is no backup");
  }

  @Test
  void backupsGoOnInABucketThatRefusesEverythingOld() throws Exception {
    bucket.lock();
    String cold = backUp("monday", 0);
    bucket.freeze();
    backups.store().write("demo-11111111/tuesday.snapshot", new byte[1]);

    assertThat(backUp("tuesday", 0)).endsWith("/tuesday-retry1").isEqualTo(backUp("tuesday", 0));
    for (String day : List.of("wednesday", "thursday")) {
      assertThat(backups.check(backUp(day, 0))).isPositive();
    }
    assertThatThrownBy(() -> backups.check(cold)).hasMessageContainingAll(cold, "cold storage");
  }

  @Test
  void aBackupThatAnotherUserDeletedIsNamedAndLaterOnesSucceed() throws Exception {
    String gone = backUp("monday", 0);
    backups.store().delete(gone + ".snapshot");

    assertThatThrownBy(() -> backups.check(gone))
        .hasMessageStartingWith("there is no backup %s in s3://backups", gone)
        .hasMessageContaining("delete markers");
    for (String day : List.of("tuesday", "wednesday")) {
      assertThat(backups.check(backUp(day, 0))).isPositive();
    }
  }
}
