package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.MemoryBucket;
import sys.storage.raft.backup.store.VolumeStore;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/**
 * A replaced archiver keeps running beside its successor. It is frozen at random calls to the
 * store, and its member sometimes lacks the next entries, so that it begins a new history.
 */
class TwoArchiversTest {
  private static final String FOLDER = "demo-11111111";
  private static final int ROUNDS = 12;
  private static final int MERGED_FILES = 3;

  private final Path directory;
  private final TestCluster cluster;
  private final MemoryBucket bucket = new MemoryBucket();
  private final MemberAdminClient member =
      new MemberAdminClient(Optional.empty(), AdminSecrets.NONE);
  private final ArchiveOptions options;
  private final Map<Long, StateHash> states = new TreeMap<>();
  private final AtomicLong millis = new AtomicLong(System.currentTimeMillis());
  private final InstantSource clock = () -> Instant.ofEpochMilli(millis.incrementAndGet());

  /** How many of the next requests of {@link #compactingMember} are refused. */
  private int refusals;

  enum Destination {
    VOLUME,
    BUCKET
  }

  TwoArchiversTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.cluster = TestCluster.of(directory.resolve("data"), 1);
    // Raising the level changes the hash but not the revision, so a revision would have two hashes.
    cluster.awaitHighestFeatureLevel();
    this.options =
        new ArchiveOptions(
            "demo",
            List.of(cluster.leader().adminUri().toString()),
            Owner.of("uid"),
            "test",
            Duration.ZERO,
            BackupTaker.Quorum.USUAL_PATIENCE);
  }

  @AfterEach
  void close() throws IOException {
    member.close();
    cluster.close();
    bucket.close();
  }

  @ParameterizedTest
  @CsvSource({"VOLUME, 1", "VOLUME, 2", "VOLUME, 28", "BUCKET, 4"})
  void everyRevisionCanBeRestored(Destination destination, long seed) throws Exception {
    var random = new SplittableRandom(seed);
    try (BackupStore store =
        destination == Destination.VOLUME ? new VolumeStore(directory) : bucket.open()) {
      var successor = new LogArchiver(member, store, clock, options);
      catchUp(successor);
      BackupStore freezing =
          interrupted(
              BackupStore.class,
              store,
              () -> {
                switch (random.nextInt(40)) {
                  case 0 -> write();
                  case 1, 2, 3 -> catchUp(successor);
                  case 4 -> merge(store);
                  case 5 -> millis.addAndGet(20_000);
                  default -> {}
                }
              });
      var replaced = new LogArchiver(compactingMember(), freezing, clock, options);
      for (int round = 0; round < ROUNDS; round++) {
        write();
        refusals = random.nextInt(4) == 0 || round == ROUNDS / 2 ? 2 : 0;
        try {
          catchUp(replaced);
          merge(freezing);
        } catch (IOException _) {
          // The successor has merged a file that was being read. The next round continues.
        }
      }
      write();
      millis.addAndGet(20_000);
      catchUp(successor);

      assertThat(BackupFolder.read(store, FOLDER).history(options.owner())).isGreaterThan(1);
      assertAllRestorable(store);
    }
  }

  @Test
  void aNewArchiverContinuesABackupThatAnEarlierHistoryHasPassed() throws Exception {
    try (var store = new VolumeStore(directory)) {
      var first = new LogArchiver(member, store, clock, options);
      catchUp(first);
      write();
      options.takeBackup(member, store, clock, /* startsHistory= */ true);
      write();
      catchUp(first);

      write();
      catchUp(new LogArchiver(member, store, clock, options));

      assertAllRestorable(store);
    }
  }

  private void assertAllRestorable(BackupStore store) throws Exception {
    for (var expected : states.entrySet()) {
      var moment = new PointInTimeOptions(Optional.of(expected.getKey()), Optional.empty());
      try (var past = PointInTimeState.at(store, FOLDER, moment, directory)) {
        assertThat(past.state().hash().text())
            .as("%s", moment)
            .isEqualTo(expected.getValue().text());
      }
    }
  }

  private void write() throws Exception {
    TestNode leader = cluster.leader();
    assertThat(Http.put(leader.api().resolve("/kv/k" + states.size()), "v").statusCode())
        .isEqualTo(200);
    var state = (KeyValueState) leader.process().node().member().orElseThrow().state();
    states.put(state.revision(), state.hash());
  }

  private static void catchUp(LogArchiver archiver) throws Exception {
    while (archiver.work()) {
      // The member has more entries.
    }
    archiver.flush();
  }

  private void merge(BackupStore store) throws Exception {
    var keepAll = new Retention(0, 0, Retention.Series.SCHEDULED);
    new ArchiveUpkeep(member, store, clock, options, keepAll, Duration.ZERO, MERGED_FILES)
        .run(FOLDER);
  }

  private BackupSource compactingMember() {
    return Reflection.newProxy(
        BackupSource.class,
        (_, method, arguments) ->
            method.getName().equals("log") && refusals-- > 0
                ? LogAnswer.Refusal.COMPACTED
                : method.invoke(member, arguments));
  }

  /** Runs {@code meanwhile} before each call to the target and to its uploads. */
  private static <T> T interrupted(Class<T> type, T target, Executable meanwhile) {
    return Reflection.newProxy(
        type,
        (_, method, arguments) -> {
          assertDoesNotThrow(meanwhile);
          try {
            Object result = method.invoke(target, arguments);
            return result instanceof BackupStore.Upload upload
                ? interrupted(BackupStore.Upload.class, upload, meanwhile)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        });
  }
}
