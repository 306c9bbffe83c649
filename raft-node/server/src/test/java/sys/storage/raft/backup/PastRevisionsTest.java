package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.server.testing.RandomLog;

/** A backup and the log behind it give back the state of each revision, not only a similar one. */
@Tag("long")
class PastRevisionsTest {

  private static final int ENTRIES = 3_000;
  private static final int FILE_ENTRIES = 70;
  private static final int FIRST_BACKUP = 400;
  private static final int SECOND_BACKUP = 1_500;
  private static final int SAMPLES = 200;
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final TreeMap<Long, StateHash> hashes = new TreeMap<>();
  private final ArchiveProbe archive;
  private final Path directory;

  PastRevisionsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.archive = new ArchiveProbe(directory);
  }

  /** Executes a log, and keeps what a cluster would have kept of it. */
  private void live() throws IOException {
    var log = new RandomLog(46);
    var waiting = new ArrayList<Entry>();
    var archived = new LogMark(0, 0, 0);
    try (var state = new KeyValueState(HistoryLimits.DEFAULTS)) {
      for (int index = 1; index <= ENTRIES; index++) {
        Entry entry = log.next(index, state.revision());
        long before = state.revision();
        var _ = state.apply(List.of(entry));
        if (state.revision() > before) {
          hashes.put(state.revision(), state.hash());
        }
        waiting.add(entry);
        if (waiting.size() == FILE_ENTRIES || index == ENTRIES) {
          archive.archive(archived, waiting, time(entry));
          archived = LogMark.of(entry);
          waiting.clear();
        }
        if (index == FIRST_BACKUP || index == SECOND_BACKUP) {
          archive.backUp("backup-" + index, state, time(entry));
        }
      }
    }
  }

  private static Instant time(Entry entry) {
    return START.plusMillis(entry.logTimeMillis());
  }

  @Test
  void twoHundredRandomRevisionsAreAsTheyWere() throws Exception {
    live();
    List<Long> reachable =
        hashes.entrySet().stream()
            .filter(revision -> revision.getValue().appliedIndex() > FIRST_BACKUP)
            .map(Map.Entry::getKey)
            .toList();
    var random = new Random(7);
    for (int i = 0; i < SAMPLES; i++) {
      long revision = reachable.get(random.nextInt(reachable.size()));
      assertThat(archive.at(revision)).as("revision %d", revision).isEqualTo(hashes.get(revision));
    }
  }

  @Test
  void aDamagedFileAndAGapAreNamed() throws Exception {
    live();
    long last = hashes.lastKey();
    try (var files = Files.list(directory.resolve("store/demo-00000000-log"))) {
      Path middle = files.sorted().toList().get(30);
      byte[] bytes = Files.readAllBytes(middle);
      bytes[bytes.length / 2] ^= 1;
      Files.write(middle, bytes);
      assertThatThrownBy(() -> archive.at(last)).hasMessageContaining("its checksum is wrong");
      Files.delete(middle);
      assertThatThrownBy(() -> archive.at(last)).hasMessageContaining("has a gap between");
    }
    assertThatThrownBy(() -> archive.at(last + 1)).hasMessageContaining("has a gap between");
    assertThatThrownBy(() -> archive.at(1)).hasMessageContaining("no backup in demo-00000000");
  }
}
