package sys.storage.raft.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the room of a volume is shared out. Sizes in MiB. */
class VolumeUseTest {

  private static final long MIB = 1 << 20;

  private static VolumeUse use(long capacity, long log, long unsaved, long snapshot) {
    return new VolumeUse(
        (capacity - log - snapshot) * MIB,
        log * MIB,
        unsaved * MIB,
        snapshot * MIB,
        snapshot * MIB);
  }

  @ParameterizedTest
  @CsvSource({"1024, 16384", "64, 1024", "1048576, 65536", "0, 4"})
  void aSegmentFitsTheVolume(long capacity, int kib) {
    assertThat(VolumeUse.segmentBytes(capacity * MIB, 64 << 20)).isEqualTo(kib << 10);
  }

  @Test
  void snapshotsThatAreFullOfHistoryLeaveRoomBesideTheLongestLog() {
    long capacity = 1L << 30;
    var empty = new VolumeUse(capacity, 0, 0, 0, 0);
    long snapshot = empty.snapshotRoomBytes();
    long log = capacity / 4;
    var use =
        new VolumeUse(
            capacity - log - 2 * snapshot, log, empty.unsavedLimitBytes(), 2 * snapshot, snapshot);
    assertThat(use.roomBytes()).isGreaterThan(capacity / 8);
  }

  @Test
  void aLogTakesAQuarterOfAVolumeThatHasRoom() {
    VolumeUse use = use(1024, 300, 10, 20);

    assertThat(use.isShort()).isFalse();
    assertThat(use.logLimitBytes()).isEqualTo(256 * MIB);
    assertThat(use.roomBytes()).isEqualTo((704 - 30 - 64) * MIB);
  }

  @Test
  void theLogGivesWayToTheNextSnapshot() {
    VolumeUse use = use(1024, 250, 20, 350);

    assertThat(use.isShort()).isTrue();
    assertThat(use.logLimitBytes()).isLessThan(0);
  }

  /** Two snapshots exist for a moment. */
  @Test
  void lessThanHalfOfTheVolumeIsForData() {
    assertThat(use(1024, 32, 0, 440).roomBytes()).isPositive();
    assertThat(use(1024, 32, 0, 470).roomBytes()).isNegative();
  }

  @ParameterizedTest
  @CsvSource({"81920, 10240", "5120, 248", "4500, 128"})
  void theLogMayGrowWhileTheVolumeHasRoom(long capacity, long limit) {
    assertThat(use(capacity, 200, 200, 2048).unsavedLimitBytes()).isEqualTo(limit * MIB);
  }

  @Test
  void theLogOfALargeStoreMayReachBackToThePreviousSnapshot() {
    assertThat(use(81920, 3000, 0, 6000).logLimitBytes()).isEqualTo(3000 * MIB);
  }
}
