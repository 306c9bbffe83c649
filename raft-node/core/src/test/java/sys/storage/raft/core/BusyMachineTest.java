package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.core.driver.CoreDriver.A;
import static sys.storage.raft.core.driver.CoreDriver.B;
import static sys.storage.raft.core.driver.CoreDriver.C;

import org.junit.jupiter.api.Test;
import sys.storage.raft.core.driver.CoreDriver;

/** Short delays make members wait longer, so that a long pause causes no election. */
class BusyMachineTest {

  private static final int TIMEOUT_MILLIS = 300;
  private static final int HEARTBEAT_MILLIS = 100;
  private static final int STEP_MILLIS = 10;

  /** A full garbage collection beside eight busy processes, and the interval before it. */
  private static final int LONG_PAUSE_MILLIS = 650;

  private final CoreDriver core = CoreDriver.withVoters(A, B, C);

  private void heartbeatAfter(int millis) {
    core.stepAfter(millis, new Event.Received(core.heartbeat(B, 1)));
  }

  private void answerAfter(int millis) {
    for (int passed = 0; passed < millis; passed += STEP_MILLIS) {
      core.elapse(STEP_MILLIS);
    }
    core.stepAfter(0, new Event.Received(core.heartbeatResponse(B, 0)));
  }

  private int millisOfSilenceUntilRoleChanges() {
    Role before = core.status().role();
    int millis = 0;
    while (core.status().role() == before && millis < 100 * TIMEOUT_MILLIS) {
      core.elapse(STEP_MILLIS);
      millis += STEP_MILLIS;
    }
    return millis;
  }

  @Test
  void punctualHeartbeatsLeaveTheElectionTimeoutAsItIs() {
    for (int i = 0; i < 10; i++) {
      heartbeatAfter(HEARTBEAT_MILLIS + 5);
    }

    assertThat(millisOfSilenceUntilRoleChanges()).isBetween(TIMEOUT_MILLIS, 2 * TIMEOUT_MILLIS);
  }

  @Test
  void aLateHeartbeatLetsAFollowerSitOutALongPause() {
    heartbeatAfter(HEARTBEAT_MILLIS);
    heartbeatAfter(HEARTBEAT_MILLIS + 70);

    assertThat(millisOfSilenceUntilRoleChanges()).isGreaterThan(LONG_PAUSE_MILLIS);
  }

  @Test
  void aLateTurnLetsAFollowerSitOutALongPause() {
    core.starve(60);
    heartbeatAfter(0);

    assertThat(millisOfSilenceUntilRoleChanges()).isGreaterThan(LONG_PAUSE_MILLIS);
  }

  @Test
  void aDeadLeaderIsReplacedWithinFiveTimeoutsAfterAnyDelay() {
    heartbeatAfter(HEARTBEAT_MILLIS);
    heartbeatAfter(4 * TIMEOUT_MILLIS);

    assertThat(millisOfSilenceUntilRoleChanges()).isBetween(3 * TIMEOUT_MILLIS, 5 * TIMEOUT_MILLIS);
  }

  @Test
  void anOutageIsNoSignOfABusyMachine() {
    heartbeatAfter(HEARTBEAT_MILLIS);
    heartbeatAfter(10 * TIMEOUT_MILLIS);

    assertThat(millisOfSilenceUntilRoleChanges()).isLessThanOrEqualTo(2 * TIMEOUT_MILLIS);
  }

  @Test
  void delaysAreForgottenWithinAHundredTimeouts() {
    heartbeatAfter(HEARTBEAT_MILLIS);
    heartbeatAfter(TIMEOUT_MILLIS);
    for (int passed = 0; passed < 100 * TIMEOUT_MILLIS; passed += HEARTBEAT_MILLIS) {
      heartbeatAfter(HEARTBEAT_MILLIS);
    }

    assertThat(millisOfSilenceUntilRoleChanges()).isLessThanOrEqualTo(2 * TIMEOUT_MILLIS);
  }

  @Test
  void aLeaderWithPunctualAnswersStepsDownAfterOneTimeout() {
    core.lead(B);
    answerAfter(HEARTBEAT_MILLIS);
    answerAfter(HEARTBEAT_MILLIS);

    assertThat(millisOfSilenceUntilRoleChanges()).isEqualTo(TIMEOUT_MILLIS);
  }

  @Test
  void aLateAnswerLetsALeaderSitOutALongPauseOfItsFollowers() {
    core.lead(B);
    answerAfter(HEARTBEAT_MILLIS);
    answerAfter(HEARTBEAT_MILLIS + 70);

    assertThat(millisOfSilenceUntilRoleChanges()).isBetween(LONG_PAUSE_MILLIS, 4 * TIMEOUT_MILLIS);
  }
}
