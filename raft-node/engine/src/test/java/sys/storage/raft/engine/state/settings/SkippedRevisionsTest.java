package sys.storage.raft.engine.state.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.settings.FeatureLevel;

class SkippedRevisionsTest {

  private static final int LEVEL = FeatureLevel.HIGHEST;

  private static long micros(String time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(time));
  }

  @Test
  void revisionsHaveAtMostFourteenDigitsForDecades() {
    long revision = 1_000;
    for (int year = 2027; year <= 2076; year++) {
      long next = SkippedRevisions.last(LEVEL, micros(year + "-01-01T00:00:00Z"), revision);

      assertThat(next).isGreaterThan(revision).isLessThan(SkippedRevisions.FIRST_LONG);
      revision = next;
    }
  }

  @Test
  void aSecondRestoreOfOneBackupBeginsAfterTheWritesOfTheFirst() {
    long first = SkippedRevisions.last(LEVEL, micros("2027-01-01T00:00:00Z"), 1_000);
    long second = SkippedRevisions.last(LEVEL, micros("2027-01-01T00:00:01Z"), 1_000);

    assertThat(second - first).isEqualTo(62_500);
  }

  @Test
  void aClusterWithLongRevisionsKeepsTheClockOfMicroseconds() {
    long now = micros("2027-01-01T00:00:00Z");

    assertThat(SkippedRevisions.last(LEVEL, now, micros("2026-12-01T00:00:00Z"))).isEqualTo(now);
  }

  @Test
  void aLogOfAnEarlierLevelReplaysToTheRevisionsThatItsClientsSaw() {
    long now = micros("2027-01-01T00:00:00Z");

    assertThat(SkippedRevisions.last(9, now, 1_000)).isEqualTo(now);
  }

  @Test
  void aClockBeforeTheStartOfTheShortClockSkipsTheFixedGap() {
    assertThat(SkippedRevisions.last(LEVEL, micros("2025-01-01T00:00:00Z"), 7))
        .isEqualTo(7 + SkippedRevisions.LEAST_GAP);
  }
}
