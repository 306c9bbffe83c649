package sys.storage.raft.engine.state.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static sys.storage.raft.engine.state.StateDriver.delete;
import static sys.storage.raft.engine.state.StateDriver.put;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.Changes;
import sys.storage.raft.engine.state.StateCapture;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** What the log says about the history, whatever a process was told. */
class ReplicatedSettingsTest {

  private static final long MICROS = 1_800_000_000_000_000L;

  /** The last revision that a cluster skips at that time. */
  private static final long SKIPPED = 2_048_400_000_000L;

  private static final ReplicatedSettings NEW_CLUSTER =
      ReplicatedSettings.ofNewCluster(HistoryLimits.DEFAULTS, MICROS * 1_000);

  /** Writes a key if another revision can still be read; the encoded reply. */
  private static byte[] putIfReadable(StateDriver driver, long revision) {
    ByteString key = ByteString.copyFromUtf8("k");
    var read = RangeRequest.newBuilder().setKey(key).setRevision(revision);
    TxnRequest both =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestRange(read))
            .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key)))
            .build();
    long index = driver.state.appliedIndex() + 1;
    byte[] command = EtcdCommand.encode(EtcdCommand.Kind.TXN, both);
    var entry = Entry.create(index, 1, index, Entry.Kind.COMMAND, command);
    return driver.state.apply(List.of(entry)).getFirst().reply();
  }

  /**
   * As during a change of RAFT_HISTORY_REVISIONS, member by member: one has forgotten what the
   * other can still read.
   */
  @Test
  void membersThatKeptDifferentHistoriesExecuteTheSame() {
    try (var much = new StateDriver(new HistoryLimits(100_000, 1 << 20));
        var little = new StateDriver(new HistoryLimits(5, 1 << 20))) {
      for (StateDriver member : List.of(much, little)) {
        for (int i = 1; i <= 20; i++) {
          member.apply(put("k", "v" + i));
        }
        member.goOnBy(
            new ReplicatedSettings(
                FeatureLevel.REPLICATED_SETTINGS.number(), new HistoryLimits(30, 1 << 20)));
      }
      for (int i = 0; i < 60; i++) {
        long revision = much.state.revision() + 1 - i % 40;
        assertThat(putIfReadable(little, revision)).isEqualTo(putIfReadable(much, revision));
        assertThat(little.state.hash()).isEqualTo(much.state.hash());
      }
      assertThat(little.state.oldestRevision()).isEqualTo(much.state.revision() - 30);
    }
  }

  @Test
  void aNewClusterUsesNoRevisionOfTheOldOneAgain() throws IOException {
    try (var driver = StateDriver.keepingAll()) {
      driver.apply(put("k", "old"));
      driver.apply(put("gone", "x"));
      driver.apply(delete("gone"));
      driver.goOnBy(NEW_CLUSTER);
      assertThat(driver.state.revision()).isEqualTo(SKIPPED);
      for (long old : List.of(1L, 3L, 4L, 1_000_000L, SKIPPED - 1)) {
        assertThat(Changes.of(driver.state, Optional.empty(), old, 100))
            .as("a watch from revision %s", old)
            .isEqualTo(new ChangesResult.Compacted(SKIPPED));
      }
      assertThat(Changes.of(driver.state, Optional.empty(), SKIPPED, 100))
          .as("who reads anew can go on from there")
          .isEqualTo(new ChangesResult.Events(List.of(), SKIPPED + 1));
      assertThat(driver.state.get(Key.of("k"), 2))
          .isEqualTo(new StateReadResult.Compacted<>(2, SKIPPED));
      assertThat(driver.state.get(Key.of("k")).value().orElseThrow().modRevision()).isEqualTo(1);

      restartAndCompare(driver);
      driver.apply(put("k", "new"));
      driver.apply(put("gone", "back"));
      assertThat(driver.state.revision()).isEqualTo(SKIPPED + 2);
      assertThat(Changes.of(driver.state, Optional.empty(), SKIPPED, 1_000))
          .isInstanceOfSatisfying(
              ChangesResult.Events.class, found -> assertThat(found.events()).hasSize(2));
      restartAndCompare(driver);
    }
  }

  private static void restartAndCompare(StateDriver driver) throws IOException {
    try (StateCapture capture = driver.state.capture();
        var restored =
            StateDriver.restored(
                new HistoryLimits(1, 1), capture.metadata(), StateDriver.write(capture))) {
      assertThat(restored.state.hash()).isEqualTo(driver.state.hash());
      assertThat(restored.state.historyLimits()).isEqualTo(driver.state.historyLimits());
      assertThat(Changes.of(restored.state, Optional.empty(), SKIPPED, 1_000))
          .isEqualTo(Changes.of(driver.state, Optional.empty(), SKIPPED, 1_000));
      assertThat(Changes.of(restored.state, Optional.empty(), 2, 1))
          .isEqualTo(new ChangesResult.Compacted(SKIPPED));
    }
  }

  @Test
  void aBackupOfAJustRestoredClusterGetsOtherRevisionsInEachRestore() {
    for (long minutes = 1; minutes <= 2; minutes++) {
      long now = MICROS + minutes * 60_000_000;
      try (var driver = StateDriver.keepingAll()) {
        driver.goOnBy(NEW_CLUSTER);
        driver.goOnBy(ReplicatedSettings.ofNewCluster(HistoryLimits.DEFAULTS, now * 1_000));
        assertThat(driver.state.revision()).isEqualTo(SKIPPED + minutes * 60 * 62_500);
      }
    }
  }

  @Test
  void aLogOfLevelFiveReplaysToTheRevisionsThatItsClientsSaw() {
    try (var driver = StateDriver.keepingAll()) {
      driver.goOnBy(new ReplicatedSettings(5, HistoryLimits.DEFAULTS, MICROS));
      driver.goOnBy(new ReplicatedSettings(5, HistoryLimits.DEFAULTS, MICROS + 1));
      assertThat(driver.state.revision()).isEqualTo(MICROS + SkippedRevisions.LEAST_GAP);
    }
  }

  /** A clock that is wrong by years must not bring old revisions back. */
  @Test
  void theClockOnlyEverAddsToWhatIsLeftOut() {
    try (var driver = StateDriver.keepingAll()) {
      driver.goOnBy(NEW_CLUSTER);
      driver.goOnBy(ReplicatedSettings.ofNewCluster(HistoryLimits.DEFAULTS, 0));
      assertThat(driver.state.revision()).isEqualTo(SKIPPED + SkippedRevisions.LEAST_GAP);
    }
  }

  @Test
  void aSnapshotThatIsUnderWayGivesUpWhenThePastGoes() throws IOException {
    try (var driver = StateDriver.keepingAll()) {
      driver.apply(put("k", "v"));
      try (StateCapture capture = driver.state.capture()) {
        driver.goOnBy(NEW_CLUSTER);
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> StateDriver.write(capture));
      }
      restartAndCompare(driver);
    }
  }
}
