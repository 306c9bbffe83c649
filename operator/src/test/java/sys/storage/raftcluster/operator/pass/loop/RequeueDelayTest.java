package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;
import sys.storage.raftcluster.operator.pass.plan.Outcome;

final class RequeueDelayTest {

  private static final Action.Hold WAIT =
      new Action.Hold(HoldReason.WAITING_FOR_PODS, "one is awaited", Optional.empty());

  @ParameterizedTest
  @CsvSource({"PT-5S, 250", "PT0S, 250", "PT4S, 250", "PT16S, 1000", "PT32S, 2000", "PT24H, 2000"})
  void aLongWaitIsCheckedLessOften(Duration underWay, long millis) {
    assertThat(RequeueDelay.after(WAIT, new Outcome.Pending(), underWay)).hasMillis(millis);
    assertThat(RequeueDelay.after(WAIT, new Outcome.Done(true), underWay)).hasMillis(20);
  }
}
