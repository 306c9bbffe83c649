package sys.storage.raftcluster.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RetentionSpec;

class ScheduleTest {

  private static Schedule schedule(String cron, String zone) {
    return Schedule.of(
        new BackupSpec(DestinationSpec.NONE, cron, zone, RetentionSpec.FOR_EVER, "", false));
  }

  @Test
  void threeAtNightIsThatOfItsZone() {
    Schedule berlin = schedule("0 3 * * *", "Europe/Berlin");
    assertThat(berlin.latest(Instant.parse("2026-12-23T01:59:59Z")))
        .contains(Instant.parse("2026-12-22T02:00:00Z"));
    assertThat(berlin.latest(Instant.parse("2026-12-23T02:00:00Z")))
        .contains(Instant.parse("2026-12-23T02:00:00Z"));
    assertThat(berlin.next(Instant.parse("2026-12-23T02:00:00Z")))
        .contains(Instant.parse("2026-12-24T02:00:00Z"));
    assertThat(berlin.next(Instant.parse("2026-07-01T12:00:00Z")))
        .as("in summer")
        .contains(Instant.parse("2026-07-02T01:00:00Z"));
  }

  @Test
  void anInvalidScheduleIsRefusedWithAnExample() {
    assertThatThrownBy(() -> schedule("at night", "UTC"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "schedule 'at night' is not a valid cron schedule: for example, 0 3 * * * runs every"
                + " day at 03:00");
    assertThatThrownBy(() -> schedule("0 3 * * *", "Berlin"))
        .hasMessageStartingWith("timeZone 'Berlin' is unknown: use a name such as Europe/Berlin");
  }
}
