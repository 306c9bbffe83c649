package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.member.SnapshotPolicy.Sample;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

class SnapshotPolicyTest {
  private static final long MIB = 1 << 20;
  private static final long LARGE = 2048 * MIB;
  private static final long SECOND = 1_000_000_000;
  private static final double LONG_AGO = 1e6;

  private final SnapshotPolicy policy = policy(1);

  /** The policy of a member that has just loaded a large snapshot. */
  private static SnapshotPolicy policy(int seed) {
    var policy = new SnapshotPolicy(128 * MIB, new SplittableRandom(seed));
    policy.beginCycle(1, written(LARGE, 0));
    return policy;
  }

  private static Sample written(long dataBytes, long logBytes) {
    return new Sample(1, dataBytes, 2, dataBytes, dataBytes, logBytes, 0, 0);
  }

  private static Sample executed(long snapshotIndex, long entries, long nanos) {
    return new Sample(snapshotIndex, LARGE, snapshotIndex + entries, LARGE, LARGE, MIB, nanos, 0);
  }

  @Test
  void aSmallStoreFollowsTheIntervalUnlessItsLogIsLong() {
    assertThat(policy.dueRatio(written(MIB, 100 * MIB), 0.99)).isLessThan(1);
    assertThat(policy.dueRatio(written(MIB, 1), 1.01)).isGreaterThan(1);
    assertThat(policy.dueRatio(written(MIB, 129 * MIB), 0)).isGreaterThan(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {40, 200, 2_000, 20_000})
  void aLargeStoreWaitsForAShareOfItsData(long mebibytes) {
    long data = mebibytes * MIB;
    policy.beginCycle(1, written(data, 0));
    assertThat(policy.dueRatio(written(data, data * 39 / 100), LONG_AGO)).isLessThan(1);
    assertThat(policy.dueRatio(written(data, data / 2), LONG_AGO)).isGreaterThan(1);
  }

  @Test
  void aThirdOfNewDataCausesASnapshot() {
    assertThat(policy.dueRatio(grownBy(LARGE / 3), LONG_AGO)).isLessThan(1);
    assertThat(policy.dueRatio(grownBy(LARGE * 51 / 100), LONG_AGO)).isGreaterThan(1);
  }

  private static Sample grownBy(long bytes) {
    return new Sample(1, LARGE, 2, LARGE + bytes, LARGE + bytes, bytes, 0, 0);
  }

  @Test
  void logThatHasOnlyAddedHistoryDoesNotCount() {
    assertThat(policy.dueRatio(new Sample(1, MIB, 2, LARGE, LARGE, LARGE, 0, 0), LONG_AGO))
        .isLessThan(0.01);
    assertThat(policy.dueRatio(new Sample(1, MIB, 2, LARGE, LARGE, LARGE * 3 / 2, 0, 0), LONG_AGO))
        .isGreaterThan(1);
  }

  @Test
  void deletingHalfOfTheDataCausesASnapshot() {
    assertThat(policy.dueRatio(new Sample(1, LARGE, 2, LARGE / 2, LARGE / 2, 512, 0, 0), LONG_AGO))
        .isGreaterThan(1);
  }

  @Test
  void aVolumeThatNeedsRoomCausesASnapshot() {
    assertThat(policy.dueRatio(new Sample(1, LARGE, 2, LARGE, LARGE, MIB, 0, 1), 0))
        .isGreaterThan(1);
  }

  @Test
  void manyOrExpensiveEntriesCauseASnapshot() {
    assertThat(policy.dueRatio(executed(1, 1_500_000, 15 * SECOND), 0)).isLessThan(1);
    assertThat(policy.dueRatio(executed(1, 2_000_000, 0), 0)).isGreaterThan(1);
    assertThat(policy.dueRatio(executed(1, 5, 20 * SECOND), 0)).isGreaterThan(1);
  }

  @Test
  void addedDataExtendsTheTimeLimitOfAReplay() {
    assertThat(policy.dueRatio(new Sample(1, 0, 2, LARGE, LARGE, LARGE, 30 * SECOND, 0), 0))
        .isLessThan(1);
    assertThat(policy.dueRatio(new Sample(1, 0, 2, LARGE, LARGE, LARGE, 40 * SECOND, 0), 0))
        .isGreaterThan(1);
  }

  @Test
  void entriesThatWereExecutedDuringASnapshotCountForTheNext() {
    policy.beginCycle(6, executed(1, 5, 20 * SECOND));
    assertThat(policy.dueRatio(executed(6, 5, 30 * SECOND), 0)).isBetween(0.5, 0.625);
  }

  @Test
  void aSnapshotFromTheLeaderBeginsANewCycle() {
    assertThat(policy.dueRatio(executed(900, 5, 60 * SECOND), LONG_AGO)).isLessThan(0.01);
  }

  @Test
  void membersWithTheSameLogSaveAtDifferentMoments() {
    Sample sample = written(LARGE, LARGE * 45 / 100);
    assertThat(IntStream.range(0, 9).mapToObj(seed -> policy(seed).dueRatio(sample, 0) > 1))
        .contains(true, false);
  }

  @Test
  void onlyALargeSnapshotIsPaced() {
    assertThat(written(MIB, 0).mebibytesPerSecond()).isEqualTo(TransferThrottle.UNLIMITED);
    assertThat(written(3_000 * MIB, 0).mebibytesPerSecond()).isEqualTo(100);
  }
}
