package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.engine.state.StateDriver.delete;
import static sys.storage.raft.engine.state.StateDriver.put;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.settings.MemoryLimit;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.CompactionRequest;

class RetainedHistoryTest {

  private static final HistoryLimits SHORT = new HistoryLimits(5, 1 << 20);
  private static final Duration TEN_MINUTES = HistoryRetention.defaultTime(HistoryLimits.DEFAULTS);
  private static final long MEMORY = 64 << 20;
  private static final HistoryRetention USUAL = MemoryLimit.retention(TEN_MINUTES, MEMORY);
  private static final String LARGE = "v".repeat(100_000);

  private final List<StateDriver> members = new ArrayList<>();
  private final StateDriver member = member(USUAL, FeatureLevel.HIGHEST);

  @AfterEach
  void close() {
    members.forEach(StateDriver::close);
  }

  private StateDriver member(HistoryRetention retention, int level) {
    var driver = new StateDriver(SHORT, HistoryPins.Limits.of(MEMORY), retention);
    members.add(driver);
    driver.goOnBy(new ReplicatedSettings(level, SHORT));
    return driver;
  }

  private StateDriver restored(StateDriver from, long roomBytes, HistoryRetention retention)
      throws IOException {
    StateDriver driver = member(retention, FeatureLevel.HIGHEST);
    try (StateCapture capture = from.state.capture(roomBytes)) {
      driver.state.restore(StateDriver.input(capture.metadata(), StateDriver.write(capture)));
    }
    return driver;
  }

  /** Writes revision N at second N. */
  private static void overwrite(StateDriver driver, int times, String value) {
    var command = new Command(Optional.empty(), List.of(), List.of(put("k", value)));
    for (int i = 0; i < times; i++) {
      driver.applyAt(command, (driver.state.revision() + 1) * 1_000);
    }
  }

  /** Adds keys until the member is full, and returns their number. */
  private static int fill(StateDriver driver) {
    int keys = 0;
    for (; driver.state.memoryBytes() < MemoryLimit.fullAt(MEMORY); keys++) {
      driver.apply(put("new" + keys, LARGE));
      driver.state.reclaimMemory();
    }
    return keys;
  }

  private static byte[] compact(StateDriver driver, long revision) {
    var request = CompactionRequest.newBuilder().setRevision(EtcdRevisions.toEtcd(revision));
    byte[] command = EtcdCommand.encode(EtcdCommand.Kind.COMPACT, request.build());
    long index = driver.state.appliedIndex() + 1;
    return driver
        .state
        .apply(List.of(Entry.create(index, 1, index, Entry.Kind.COMMAND, command)))
        .getFirst()
        .reply();
  }

  private static Optional<KeyValue> read(StateDriver driver, String key, long revision)
      throws EtcdFailure {
    return EtcdRangeReader.found(driver.state.get(Key.of(key), revision));
  }

  @Test
  void aRevisionStaysReadableForTenMinutes() throws EtcdFailure {
    overwrite(member, 1_000, "v");
    assertThat(read(member, "k", 400).orElseThrow().modRevision()).isEqualTo(400);
    assertThat(member.state.oldestRevision()).isEqualTo(399);
    assertThat(member.state.firstWatched()).isEqualTo(399);
    assertThat(member.state.oldestRevisionAge().toSeconds()).isBetween(601L, 700L);
  }

  @Test
  void anIdleMemberKeepsARevisionForTenMinutes() {
    overwrite(member, 100, "v");
    member.rest(Duration.ofMinutes(7));
    assertThat(member.state.oldestRevision()).isZero();
  }

  @Test
  void anIdleMemberFreesItsExpiredHistoryButKeepsTheMinimum() throws EtcdFailure {
    overwrite(member, 150, LARGE);
    StateHash before = member.state.hash();
    member.rest(TEN_MINUTES.plusSeconds(1));
    assertThat(member.state.historyBytes()).isLessThan(2 << 20);
    assertThat(member.state.oldestRevision()).isEqualTo(145);
    assertThat(read(member, "k", 145).orElseThrow().modRevision()).isEqualTo(145);
    assertThat(member.state.hash()).isEqualTo(before);
  }

  @Test
  void historyThatExpiresDoesNotDisturbASnapshot() throws IOException {
    overwrite(member, 100, "v");
    byte[] undisturbed = member.snapshot();
    try (StateCapture capture = member.state.capture()) {
      member.rest(Duration.ofDays(1));
      assertThat(StateDriver.write(capture)).isEqualTo(undisturbed);
    }
  }

  @Test
  void aRestartKeepsTheHistoryAndItsTimes() throws IOException {
    overwrite(member, 1_000, "v");
    StateDriver restarted = restored(member, Long.MAX_VALUE, USUAL);
    assertThat(restarted.state.oldestRevision()).isEqualTo(399);
    overwrite(restarted, 100, "v");
    assertThat(restarted.state.oldestRevision()).isEqualTo(499);
  }

  @Test
  void nothingIsRetainedWhileAnEarlierReleaseMayLoadTheSnapshots() {
    StateDriver mixed = member(USUAL, FeatureLevel.RETAINED_HISTORY.number() - 1);
    overwrite(mixed, 100, "v");
    assertThat(mixed.state.oldestRevision()).isEqualTo(95);
  }

  @Test
  void theHistoryTakesAQuarterOfTheMemory() {
    overwrite(member, 400, LARGE);
    assertThat(member.state.historyBytes()).isBetween(MEMORY / 4, MEMORY / 4 + (1 << 20));
  }

  @Test
  void asMuchDataFitsAsWithoutRetention() {
    StateDriver without = member(HistoryRetention.NONE, FeatureLevel.HIGHEST);
    overwrite(without, 200, LARGE);
    overwrite(member, 200, LARGE);
    assertThat(fill(member)).isEqualTo(fill(without));
    assertThat(member.state.historyBytes()).isLessThan(2 << 20);
  }

  @Test
  void aStalledSnapshotCannotKeepMemoryThatDataNeeds() {
    overwrite(member, 200, LARGE);
    try (StateCapture stalled = member.state.capture()) {
      for (int i = 0; i < 500; i++) {
        member.apply(put("new" + i, LARGE));
      }
      long used = member.state.readSlice(false, Keyspace::memoryBytes);
      assertThat(used).isLessThan(MEMORY);
      assertThatThrownBy(() -> StateDriver.write(stalled))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("new data needed the memory");
    }
  }

  @Test
  void aCompactionDoesNotDisturbASnapshot() throws IOException {
    overwrite(member, 100, "v");
    byte[] undisturbed = member.snapshot();
    try (StateCapture capture = member.state.capture()) {
      compact(member, 100);
      member.state.reclaimMemory();
      assertThat(StateDriver.write(capture)).isEqualTo(undisturbed);
    }
  }

  @Test
  void aSnapshotHoldsOnlyTheHistoryThatTheVolumeHasRoomFor() throws IOException {
    overwrite(member, 150, LARGE);
    try (StateCapture capture = member.state.capture(8 << 20)) {
      assertThat(StateDriver.write(capture).length).isBetween(2 << 20, 8 << 20);
    }
  }

  @Test
  void aMemberWithLessMemoryLoadsLessHistory() throws IOException {
    overwrite(member, 150, LARGE);
    StateDriver small =
        restored(member, Long.MAX_VALUE, MemoryLimit.retention(TEN_MINUTES, MEMORY / 2));
    assertThat(small.state.historyBytes()).isBetween(4L << 20, 9L << 20);
    assertThat(small.state.hash()).isEqualTo(member.state.hash());
  }

  @Test
  void aCompactionHasTheSameReplyWhateverAMemberRetains() throws IOException {
    overwrite(member, 100, "v");
    StateDriver without = restored(member, 0, HistoryRetention.NONE);
    byte[] accepted = compact(member, 10);
    assertThat(member.state.oldestRevision()).isEqualTo(10);
    assertThat(compact(without, 10)).isEqualTo(accepted);
    StateDriver restarted = restored(without, 0, USUAL);
    assertThat(compact(restarted, 10)).isEqualTo(compact(member, 10)).isNotEqualTo(accepted);
  }

  @Test
  void aLargeCompactionLeavesItsWorkToTheBackground() {
    overwrite(member, 150, LARGE);
    compact(member, 150);
    assertThat(member.state.historyBytes()).isGreaterThan(14_000_000);
    member.state.reclaimMemory();
    assertThat(member.state.historyBytes()).isLessThan(2 << 20);
  }

  @Test
  void everyReadableRevisionIsRightAcrossCompactionsAndRestartsWithOtherRoom()
      throws IOException, EtcdFailure {
    var random = new Random(TestSeed.VALUE);
    List<String> keys = List.of("hot", "warm", "cool", "cold");
    var versions = new HashMap<Long, List<Optional<KeyValue>>>();
    StateDriver current = member;
    for (int round = 0; round < 20; round++) {
      for (int i = 0; i < 1_000; i++) {
        String key = keys.get(Math.min(3, Integer.numberOfTrailingZeros(random.nextInt()) / 3));
        current.apply(random.nextInt(3) == 0 ? delete(key) : put(key, "v" + i));
        KeyValueState state = current.state;
        versions.put(
            state.revision(), keys.stream().map(it -> state.get(Key.of(it)).value()).toList());
      }
      compact(current, current.state.revision() - random.nextInt(5_000));
      var retention = new HistoryRetention(TEN_MINUTES, random.nextInt(200_000), MEMORY);
      long room = current.state.readSlice(false, Keyspace::dataBytes) + random.nextInt(200_000);
      current = restored(current, room, retention);
      for (long at = Math.max(1, current.state.oldestRevision());
          at <= current.state.revision();
          at++) {
        var found = new ArrayList<Optional<KeyValue>>();
        for (String key : keys) {
          found.add(read(current, key, at));
        }
        assertThat(found).isEqualTo(versions.get(at));
      }
    }
  }

  /** Walking through all changes would make the old read about 400 times as expensive. */
  @Test
  void anOldRevisionOfAHotKeyCostsLittleMoreThanARecentOne() throws EtcdFailure {
    for (int i = 0; i < 100_000; i++) {
      member.apply(put("k", ""));
    }
    long recent = cpuNanosOfReads(99_500);
    assertThat(cpuNanosOfReads(1)).isLessThan(20 * recent);
  }

  private long cpuNanosOfReads(long from) throws EtcdFailure {
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < 2_000; i++) {
      long revision = from + i % 500;
      assertThat(read(member, "k", revision).orElseThrow().modRevision()).isEqualTo(revision);
    }
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
  }
}
