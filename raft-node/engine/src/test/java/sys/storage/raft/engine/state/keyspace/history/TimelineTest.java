package sys.storage.raft.engine.state.keyspace.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.log.Entry;

class TimelineTest {
  private long now = 1_000;
  private long revision = 5;
  private final Timeline.Recorder recorder =
      new Timeline.Recorder(() -> Instant.ofEpochMilli(now), revision);

  private void apply(long term, long logTime, long arrival) {
    now = arrival;
    recorder.applied(
        Entry.create(1, term, logTime, Entry.Kind.COMMAND, new byte[1]), ++revision, 0);
  }

  @Test
  void aLateEntryIsDatedByThoseThatFollow() {
    apply(1, 0, 9_000);
    apply(1, 8_000, 10_000);
    assertThat(recorder.timeline().timeOf(6)).hasValue(2_000);
    assertThat(recorder.timeline().revisionAt(1_999)).hasValue(5);
    assertThat(recorder.timeline().revisionAt(2_000)).hasValue(6);
  }

  @Test
  void theTimeThatTheLogLosesAtAnElectionStillCounts() {
    apply(1, 0, 2_000);
    apply(2, 10, 60_000);
    assertThat(recorder.timeline().revisionAt(59_000)).hasValue(6);
    assertThat(recorder.timeline().timeOf(7)).hasValue(60_000);
  }

  @Test
  void nothingIsGuessedAboutTheTimeBeforeTheStart() {
    assertThat(recorder.timeline().revisionAt(999)).isEmpty();
    assertThat(recorder.timeline().timeOf(5)).isEmpty();
  }
}
