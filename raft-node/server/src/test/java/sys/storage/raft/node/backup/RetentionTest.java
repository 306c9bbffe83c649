package sys.storage.raft.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.node.backup.store.VolumeStore;

class RetentionTest {

  private final VolumeStore store;
  private final Path directory;

  RetentionTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.store = new VolumeStore(directory);
  }

  private Manifest backup(int day, boolean scheduled) throws IOException {
    String name = "demo-1/day-%02d".formatted(day);
    var made =
        new Manifest(
            Manifest.FORMAT,
            name,
            "order",
            new UUID(0, 1),
            "n0",
            day,
            day,
            Instant.parse("2026-12-01T00:00:00Z").plusSeconds(86_400L * day).toString(),
            scheduled,
            1,
            "",
            1,
            List.of(),
            Optional.empty());
    made.write(store);
    Files.writeString(directory.resolve(name + Manifest.DATA), "x");
    return made;
  }

  @Test
  void aBackupGoesWhenNeitherRuleKeepsIt() throws IOException {
    for (int day = 1; day < 9; day++) {
      backup(day, day != 2);
    }
    Manifest newest = backup(9, true);

    assertThat(new Retention(0, 0).apply(store, newest)).isEmpty();
    assertThat(new Retention(2, 6).apply(store, newest))
        .as("of day 2 there is one that was made on demand")
        .containsExactly("demo-1/day-03", "demo-1/day-01");
    assertThat(new Retention(3, 0).apply(store, newest))
        .containsExactly("demo-1/day-06", "demo-1/day-05", "demo-1/day-04");
    assertThat(store.list("demo-1"))
        .containsExactly(
            "demo-1/day-02.json", "demo-1/day-02.snapshot",
            "demo-1/day-07.json", "demo-1/day-07.snapshot",
            "demo-1/day-08.json", "demo-1/day-08.snapshot",
            "demo-1/day-09.json", "demo-1/day-09.snapshot");
  }

  @Test
  void theNewestIsKeptHoweverWrongTheClockIs() throws IOException {
    backup(20, true); // Its clock was ahead.
    Manifest newest = backup(30, true);
    assertThat(new Retention(0, 1).apply(store, newest)).containsExactly("demo-1/day-20");
    assertThat(new Retention(1, 0).apply(store, newest)).isEmpty();
    assertThat(store.list("demo-1")).hasSize(2);
  }

  @Test
  void oneRunDeletesNoMoreBackupsThanItsResultCanName() throws IOException {
    for (int day = 1; day < 34; day++) {
      backup(day, true);
    }
    Manifest newest = backup(34, true);
    var keepOne = new Retention(1, 0);

    assertThat(keepOne.apply(store, newest)).hasSize(30).contains("demo-1/day-01");
    assertThat(keepOne.apply(store, newest))
        .containsExactly("demo-1/day-33", "demo-1/day-32", "demo-1/day-31");
  }
}
