package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.core.driver.CoreDriver.A;
import static sys.storage.raft.core.driver.CoreDriver.B;
import static sys.storage.raft.core.driver.CoreDriver.C;
import static sys.storage.raft.core.driver.CoreDriver.command;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.driver.CoreDriver;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;

/** What a volume without room may take from the log, and what it may not. */
class CompactionTest {

  private final CoreDriver core = CoreDriver.withVoters(A, B, C);

  /** Twenty entries, all committed and durable. */
  CompactionTest() {
    Entry[] entries =
        LongStream.rangeClosed(2, 20).mapToObj(index -> command(index, 1)).toArray(Entry[]::new);
    core.receive(core.append(B, 1, 1, 1, 20, entries));
    core.sync();
  }

  private void saveSnapshot(long index) {
    core.step(
        new Event.SnapshotSaved(
            new SnapshotMetadata(index, 1, 0, 1, 0, Configuration.of(List.of(A, B, C)), 100)));
  }

  @Test
  void aSnapshotAloneLeavesTheTailForSlowPeers() {
    saveSnapshot(10);

    assertThat(core.status().firstIndex()).isOne();
  }

  @Test
  void aLogWithoutRoomIsCutAsFarAsTheSnapshotGoes() {
    saveSnapshot(10);

    Effects some = core.step(new Event.LogTooLarge(5));
    assertThat(some.persist().orElseThrow().compactTo()).hasValue(5);
    Effects all = core.step(new Event.LogTooLarge(15));

    assertThat(all.persist().orElseThrow().compactTo()).hasValue(10);
    assertThat(core.status().firstIndex()).isEqualTo(11);
  }

  @Test
  void withoutASnapshotNothingIsCut() {
    Effects effects = core.step(new Event.LogTooLarge(15));

    assertThat(effects.persist()).isEmpty();
    assertThat(core.status().firstIndex()).isOne();
  }

  /** The disk may have put it off: a segment without a frame has no copy of the hard state yet. */
  @Test
  void anOrderThatTheDiskDidNotCarryOutIsRepeated() {
    saveSnapshot(10);
    core.step(new Event.LogTooLarge(10));

    Effects again = core.step(new Event.LogTooLarge(4));

    assertThat(again.persist().orElseThrow().compactTo()).hasValue(4);
    assertThat(core.status().firstIndex()).isEqualTo(11);
  }

  @ParameterizedTest
  @CsvSource({"100, 20001", "2000000000, 21"})
  void aLargeSnapshotKeepsMoreEntriesForAPeerThatCatchesUp(long snapshotBytes, long firstIndex) {
    Entry[] entries =
        LongStream.rangeClosed(21, 100_000)
            .mapToObj(index -> command(index, 1))
            .toArray(Entry[]::new);
    core.receive(core.append(B, 1, 20, 1, 100_000, entries));
    core.sync();
    core.lead(B);
    core.receive(core.accepted(B, 100_001), core.accepted(C, 20));

    core.step(
        new Event.SnapshotSaved(
            new SnapshotMetadata(
                100_000, 1, 0, 1, 0, Configuration.of(List.of(A, B, C)), snapshotBytes)));

    assertThat(core.status().firstIndex()).isEqualTo(firstIndex);
  }
}
