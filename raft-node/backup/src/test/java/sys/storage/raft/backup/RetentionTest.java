package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.store.VolumeStore;

class RetentionTest {

  private static final String FOLDER = "demo-1";
  private static final Instant START = Instant.parse("2026-12-01T00:00:00Z");

  private final VolumeStore store;
  private final Path directory;
  private final List<Manifest> taken = new ArrayList<>();
  private boolean majorityLost;

  RetentionTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.store = new VolumeStore(directory);
  }

  private void backUp(String name, int day, long index, boolean scheduled, Owner owner)
      throws IOException {
    var made =
        new Manifest(
            Manifest.FORMAT,
            FOLDER + "/" + name,
            "order",
            new UUID(0, 1),
            "n0",
            index,
            index,
            START.plus(Duration.ofDays(day)).toString(),
            scheduled,
            1,
            "",
            1,
            List.of(),
            Optional.empty(),
            Optional.of(taken.size() + 1L),
            Optional.empty(),
            Optional.of(owner.tag()),
            Optional.of(majorityLost),
            Optional.empty(),
            Optional.empty());
    made.write(store);
    Files.writeString(directory.resolve(made.name() + Manifest.DATA), "x");
    taken.add(made);
  }

  private void scheduled(int firstDay, int lastDay) throws IOException {
    for (int day = firstDay; day <= lastDay; day++) {
      backUp("day-%02d".formatted(day), day, day, true, Owner.NONE);
    }
  }

  private void byArchiver(int day) throws IOException {
    backUp("archive-202612%02d-000000-000".formatted(day), day, day, true, Owner.NONE);
  }

  private static Retention keep(int last, int days) {
    return new Retention(last, days, Retention.Series.SCHEDULED);
  }

  private BackupCleanup clean(Retention retention, Owner owner, String... spared) {
    var cleanup =
        new BackupCleanup(store, retention, owner, Set.of(spared), () -> taken.getLast().taken());
    cleanup.run(FOLDER);
    return cleanup;
  }

  private List<String> deleted(Retention retention, String... spared) {
    return clean(retention, Owner.NONE, spared).deleted().stream()
        .map(name -> name.substring(FOLDER.length() + 1))
        .toList();
  }

  @Test
  void aBackupIsDeletedWhenNeitherRuleKeepsIt() throws IOException {
    scheduled(1, 1);
    backUp("on-demand", 2, 2, false, Owner.NONE);
    scheduled(3, 9);

    assertThat(deleted(keep(0, 0))).isEmpty();
    assertThat(deleted(keep(2, 6))).containsExactly("day-01", "day-03");
    assertThat(deleted(keep(3, 0))).containsExactly("day-04", "day-05", "day-06");
    assertThat(store.list(FOLDER)).hasSize(8).contains("demo-1/on-demand.snapshot");
  }

  @Test
  void theNewestBackupIsKeptHoweverWrongTheClockIs() throws IOException {
    backUp("ahead", 400, 1, true, Owner.NONE);
    backUp("behind", -400, 2, true, Owner.NONE);

    assertThat(deleted(keep(1, 0))).containsExactly("ahead");
  }

  @Test
  void theNewestBackupsOfAnIdleOrRolledBackClusterAreKept() throws IOException {
    long[] indexes = {90, 90, 90, 7, 7};
    for (int day = 0; day < indexes.length; day++) {
      backUp("day-" + day, day, indexes[day], true, Owner.NONE);
    }

    assertThat(deleted(keep(3, 0))).containsExactly("day-0", "day-1");
  }

  @Test
  void unconfirmedBackupsDisplaceNoConfirmedOne() throws IOException {
    scheduled(1, 2);
    majorityLost = true;
    scheduled(3, 5);
    assertThat(deleted(keep(2, 0))).isEmpty();
    assertThat(deleted(keep(0, 1))).containsExactly("day-01");

    majorityLost = false;
    scheduled(6, 6);
    assertThat(deleted(keep(1, 0))).containsExactly("day-02", "day-03", "day-04", "day-05");
  }

  @Test
  void theVerifiedBackupIsKept() throws IOException {
    scheduled(1, 3);

    assertThat(deleted(keep(1, 0), "demo-1/day-01")).containsExactly("day-02");
  }

  @Test
  void theArchiversBackupsDisplaceNoScheduledOne() throws IOException {
    byArchiver(1);
    scheduled(2, 3);
    byArchiver(4);
    byArchiver(5);

    assertThat(deleted(keep(2, 0))).containsExactly("archive-20261201-000000-000");
  }

  @Test
  void aCopyWithTheSameClusterIdKeepsTheOriginalsBackups() throws IOException {
    backUp("original", 1, 1, true, Owner.of("production"));
    backUp("copy-1", 2, 2, true, Owner.of("rehearsal"));
    backUp("copy-2", 3, 3, true, Owner.of("rehearsal"));

    assertThat(clean(keep(1, 0), Owner.of("rehearsal")).deleted()).containsExactly("demo-1/copy-1");
  }

  @Test
  void aDamagedManifestAndAnUndeletableFileAreReportedAndStopNothing() throws IOException {
    scheduled(1, 4);
    Files.writeString(directory.resolve("demo-1/day-01.json"), "{\"form");
    Path locked = directory.resolve("demo-1/day-02.snapshot");
    Files.delete(locked);
    Files.createDirectories(locked.resolve("content"));

    BackupCleanup cleanup = clean(keep(1, 0), Owner.NONE);

    assertThat(cleanup.deleted()).containsExactly("demo-1/day-03");
    assertThat(cleanup.problems())
        .satisfiesExactly(
            first -> assertThat(first).startsWith("cannot delete demo-1/day-02"),
            second -> assertThat(second).startsWith("demo-1/day-01.json is damaged"));
  }

  @Test
  void oneRunDeletesNoMoreBackupsThanItsResultCanName() throws IOException {
    scheduled(1, 34);

    assertThat(deleted(keep(1, 0))).hasSize(30).contains("day-01");
    assertThat(deleted(keep(1, 0))).containsExactly("day-31", "day-32", "day-33");
  }

  @Test
  void anOnDemandBackupHoldsTheLogBackOnlyWithoutRetention() throws IOException {
    backUp("on-demand", 1, 1, false, Owner.NONE);
    scheduled(5, 6);

    assertThat(keep(2, 0).logNeededAfter(taken)).isEqualTo(5);
    assertThat(keep(0, 0).logNeededAfter(taken)).isEqualTo(1);
  }

  @Test
  void aFileThatAKilledProcessLeftIsDeletedAfterADay() throws IOException {
    scheduled(1, 1);
    Path recent = Files.createFile(directory.resolve("demo-1/recent.snapshot.partial"));
    Path old = Files.createFile(directory.resolve("demo-1/old.snapshot.partial"));
    Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(2))));

    new UnfinishedBackups(store).deleteAbandoned(FOLDER, Instant.now());

    assertThat(recent).exists();
    assertThat(old).doesNotExist();
  }
}
