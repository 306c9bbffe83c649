package sys.storage.raft.server.peers.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.PeerReports;

class ClockProbeTest implements PeerReports {

  private static final MemberId A = new MemberId("a", new UUID(0, 1));
  private static final MemberId B = new MemberId("b", new UUID(0, 2));

  /** The error of each peer that answers. */
  private final Map<MemberId, Long> errors = new HashMap<>(Map.of(A, 0L, B, 0L));

  private long now = 1_000_000;
  private long ownError;
  private int calls;
  private final ClusterClock clock =
      new ClusterClock(() -> Instant.ofEpochMilli(now + ownError), () -> (now - 77) * 1_000_000);
  private final ClockProbe probe = new ClockProbe(clock, this);

  @Override
  public <T> T read(MemberId member, String path, Class<T> type) throws IOException {
    calls++;
    Long error = errors.get(member);
    if (error == null) {
      throw new IOException("404");
    }
    now += 40;
    return type.cast(new ClockProbe.Report(now - 20 + error));
  }

  @ParameterizedTest
  @CsvSource({"9000,0", "-9000,0", "0,9000", "0,-9000", "9000,-9000"})
  void theMedianClockCounts(long own, long other) throws Exception {
    ownError = own;
    errors.put(A, other);
    probe.measure(List.of(A, B));
    assertThat(clock.millis()).isEqualTo(now);
  }

  @Test
  void aRemovedMemberIsForgottenAndASinglePeerOverrulesNobody() throws Exception {
    ownError = 9_000;
    probe.measure(List.of(A, B));
    probe.measure(List.of(A));
    assertThat(probe.measurements())
        .containsExactly(
            new ClockProbe.Measurement("a", Duration.ofSeconds(-9), Duration.ofMillis(40)));
    assertThat(clock.millis()).isEqualTo(now + ownError);
  }

  @Test
  void aReadingOutlastsARestartOfItsPeerButNotALongAbsence() throws Exception {
    ownError = 9_000;
    probe.measure(List.of(A, B));
    errors.remove(B);
    run(120);
    assertThat(clock.millis()).isEqualTo(now);
    run(200);
    assertThat(clock.millis()).isEqualTo(now + ownError);
  }

  @Test
  void anIdleMemberMakesFewCallsEvenIfAPeerNeverAnswers() throws Exception {
    errors.remove(B);
    run(600);
    assertThat(calls).isBetween(60, 75);
  }

  private void run(int seconds) throws InterruptedException {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      probe.measure(List.of(A, B));
    }
  }
}
