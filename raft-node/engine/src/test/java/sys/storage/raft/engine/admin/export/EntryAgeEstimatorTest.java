package sys.storage.raft.engine.admin.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.log.Entry;

class EntryAgeEstimatorTest {

  private final EntryAgeEstimator ages = new EntryAgeEstimator();

  private static Entry entry(long term, long logTimeMillis) {
    return Entry.create(1, term, logTimeMillis, Entry.Kind.COMMAND, new byte[0]);
  }

  @Test
  void anEntryThatCameLateIsDatedByOneThatCameAtOnce() {
    ages.arrived(entry(1, 0), 5_000);
    ages.arrived(entry(1, 5_000), 6_000);
    ages.arrived(entry(1, 6_000), 9_000);

    assertThat(ages.ageMillis(entry(1, 0), 10_000)).isEqualTo(9_000);
    assertThat(ages.ageMillis(entry(1, 6_000), 10_000)).isEqualTo(3_000);
  }

  @Test
  void theTimeBetweenTwoTermsCounts() {
    ages.arrived(entry(1, 100), 100);
    ages.arrived(entry(2, 100), 60_100);

    assertThat(ages.ageMillis(entry(1, 100), 60_100)).isEqualTo(60_000);
    assertThat(ages.ageMillis(entry(2, 100), 60_100)).isZero();
  }

  @Test
  void aLeaderWithASlowClockDoesNotMakeNewEntriesLookOld() {
    long day = Duration.ofDays(1).toMillis();
    ages.arrived(entry(1, 0), 0);
    ages.arrived(entry(1, day - 4_000), day);

    assertThat(ages.ageMillis(entry(1, day - 4_000), day)).isZero();
  }

  @Test
  void anEntryFromBeforeTheStartIsNeverDatedTooEarly() {
    assertThat(ages.ageMillis(entry(1, 0), 1_000)).isZero();

    ages.arrived(entry(2, 300), 2_000);

    assertThat(ages.ageMillis(entry(1, 0), 2_000)).isEqualTo(300);
  }
}
