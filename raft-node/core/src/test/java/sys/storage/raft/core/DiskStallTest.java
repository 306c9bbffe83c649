package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.core.driver.CoreDriver.A;
import static sys.storage.raft.core.driver.CoreDriver.B;
import static sys.storage.raft.core.driver.CoreDriver.C;
import static sys.storage.raft.core.driver.CoreDriver.command;
import static sys.storage.raft.core.driver.CoreDriver.sent;

import org.junit.jupiter.api.Test;
import sys.storage.raft.core.driver.CoreDriver;
import sys.storage.raft.core.message.Message;

/** A disk that hangs takes leadership away, and nothing else. */
class DiskStallTest {

  private static final int TURN_MILLIS = 50;
  private static final int PATIENCE_MILLIS = 3_000; // ten election timeouts

  private final CoreDriver core = CoreDriver.withVoters(A, B, C).lead(B);

  /** Time goes on, and the others answer heartbeats. */
  private void passHeard(int millis) {
    for (int passed = 0; passed < millis; passed += TURN_MILLIS) {
      Effects effects = core.elapse(TURN_MILLIS);
      sent(effects, Message.Heartbeat.class, B)
          .forEach(beat -> core.receive(core.heartbeatResponse(B, beat.readRound())));
    }
  }

  @Test
  void aLeaderWhoseDiskHangsStepsDown() {
    core.receive(core.accepted(B, 2));
    core.propose(10);
    passHeard(PATIENCE_MILLIS);
    assertThat(core.status().role()).isEqualTo(Role.LEADER);

    passHeard(TURN_MILLIS);

    assertThat(core.status().role()).isEqualTo(Role.FOLLOWER);
    assertThat(core.status().leader()).isEmpty();
    assertThat(core.status().diskStalled()).isTrue();
    core.sync();
    assertThat(core.status().diskStalled()).isFalse();
  }

  @Test
  void aSlowDiskIsNoDiskThatHangs() {
    core.receive(core.accepted(B, 2));
    for (int i = 0; i < 3; i++) {
      core.propose(10);
      passHeard(PATIENCE_MILLIS - TURN_MILLIS);
      core.sync();
    }
    passHeard(2 * PATIENCE_MILLIS); // nothing is under way
    assertThat(core.status().role()).isEqualTo(Role.LEADER);
  }

  /** The disk may have worked meanwhile; its confirmation waits behind the first turn. */
  @Test
  void aPauseOfTheProcessIsNoHangingDisk() {
    CoreDriver alone = CoreDriver.withVoters(A);
    alone.sync();
    alone.sync();
    alone.propose(10);
    alone.elapse(10 * PATIENCE_MILLIS);
    assertThat(alone.status().role()).isEqualTo(Role.LEADER);
  }

  @Test
  void commitsWhileTheDiskHangsAreBounded() {
    core.receive(core.accepted(B, 2));
    int taken = 0;
    for (int i = 0; i < 20; i++) {
      Effects effects = core.propose(1 << 20);
      taken += (int) effects.replies().stream().filter(Reply.Proposed.class::isInstance).count();
      long last = core.status().lastIndex();
      core.receive(core.accepted(B, last), core.accepted(C, last));
    }
    assertThat(core.status().commitIndex()).isEqualTo(core.status().lastIndex());
    assertThat(taken).isEqualTo(7); // of 1 MiB and a header, in 8 MiB
    core.sync();
    assertThat(core.propose(10).replies()).hasOnlyElementsOfType(Reply.Proposed.class);
  }

  /** A higher term would depose the leader when the disk returns. */
  @Test
  void aCandidateWhoseVoteIsNotWrittenCampaignsNoFurther() {
    CoreDriver follower = CoreDriver.withVoters(A, B, C);
    follower.elapse(600);
    follower.receive(new Message.PreVoteResponse(follower.from(B), true, 2));
    for (int i = 0; i < 20; i++) {
      assertThat(follower.elapse(600).messages()).isEmpty();
    }
    assertThat(follower.status().term()).isEqualTo(2);

    follower.receive(follower.append(B, 2, 1, 1, 1, command(2, 2)));

    assertThat(follower.status().leader()).contains(B);
    assertThat(sent(follower.sync(), Message.AppendResponse.class, B)).hasSize(1);
  }
}
