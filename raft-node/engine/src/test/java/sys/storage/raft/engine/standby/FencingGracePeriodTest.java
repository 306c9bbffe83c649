package sys.storage.raft.engine.standby;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FencingGracePeriodTest {

  private static final long SECOND = 1_000_000_000;

  private final FencingGracePeriod hold = new FencingGracePeriod(0);

  @Test
  void theFirstLeaderAfterAStartHoldsWritesForTenSeconds() {
    for (int second = 0; second < 10; second++) {
      assertThat(hold.sawLeader(true, second * SECOND)).isTrue();
    }
    assertThat(hold.sawLeader(true, 10 * SECOND)).isFalse();
  }

  @Test
  void aRollingRestartOrAnOrdinaryElectionHoldsNothing() {
    assertThat(hold.sawLeader(false, SECOND)).isFalse();
    assertThat(hold.sawLeader(true, 3 * SECOND)).isFalse();
  }

  @Test
  void aLongTimeWithoutALeaderIsAnOutage() {
    assertThat(hold.sawLeader(false, SECOND)).isFalse();
    assertThat(hold.sawLeader(true, 60 * SECOND)).isTrue();
  }
}
