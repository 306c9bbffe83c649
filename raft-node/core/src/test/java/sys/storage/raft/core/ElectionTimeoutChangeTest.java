package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.core.driver.CoreDriver.A;
import static sys.storage.raft.core.driver.CoreDriver.B;
import static sys.storage.raft.core.driver.CoreDriver.C;
import static sys.storage.raft.core.driver.CoreDriver.D;
import static sys.storage.raft.core.driver.CoreDriver.sent;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.driver.CoreDriver;
import sys.storage.raft.core.message.Message;

/** Members are restarted with another election timeout, one after the other. */
class ElectionTimeoutChangeTest {

  private final CoreDriver leader = CoreDriver.withVoters(A, B, C).lead(B);

  private static long round(Effects effects) {
    return sent(effects, Message.Heartbeat.class).getFirst().readRound();
  }

  private long confirmableRound() {
    leader.receive(leader.accepted(B, 2));
    return round(leader.step(new Event.Read(1, false)));
  }

  @Test
  void aLeaseIsNoLongerThanTheFollowerPromises() {
    leader.receive(leader.heartbeatResponse(B, confirmableRound(), 100));
    leader.elapse(89);
    assertThat(leader.status().leaseValid()).isTrue();
    leader.elapse(1);
    assertThat(leader.status().leaseValid()).as("100 ms less a tenth").isFalse();
    assertThat(leader.step(new Event.Read(2, true)).replies()).isEmpty();
  }

  @Test
  void aLeaseIsNoLongerThanTheLeadersOwnTimeout() {
    leader.receive(leader.heartbeatResponse(B, confirmableRound(), 10_000));
    leader.elapse(269);
    assertThat(leader.status().leaseValid()).isTrue();
    leader.elapse(1);
    assertThat(leader.status().leaseValid()).isFalse();
  }

  @Test
  void aMajorityThatPromisesMoreIsEnough() {
    long round = confirmableRound();
    leader.receive(
        leader.heartbeatResponse(B, round, 100), leader.heartbeatResponse(C, round, 300));
    leader.elapse(269);
    assertThat(leader.status().leaseValid()).isTrue();
  }

  /** A member of an earlier release tells none, and may have any. */
  @Test
  void thereIsNoLeaseWithAMemberThatDoesNotTellItsTimeout() {
    long round = confirmableRound();
    assertThat(leader.receive(leader.heartbeatResponse(B, round, 0)).replies())
        .as("the round counts all the same")
        .hasSize(1);
    assertThat(leader.status().leaseValid()).isFalse();
  }

  /** The round of a member that was started again is newer than what it said in its former life. */
  @Test
  void aLateAnswerOfAFormerLifeChangesNothing() {
    long first = confirmableRound();
    long second = round(leader.step(new Event.Read(2, false)));
    leader.receive(leader.heartbeatResponse(B, second, 100));
    leader.receive(leader.heartbeatResponse(B, first, 300));
    leader.elapse(90);
    assertThat(leader.status().leaseValid()).isFalse();
  }

  /** They could elect one of them without any of the voters before. */
  @Test
  void newVotersCountFromTheirConfigurationOn() {
    var core =
        CoreDriver.with(
                new Configuration(
                    new TreeSet<>(List.of(A)),
                    new TreeSet<>(),
                    new TreeSet<>(List.of(B, C, D)),
                    new TreeSet<>()))
            .lead();
    core.receive(core.accepted(B, 2), core.accepted(C, 2), core.accepted(D, 2));
    long round = round(core.step(new Event.Read(1, false)));
    core.receive(
        core.heartbeatResponse(B, round, 100),
        core.heartbeatResponse(C, round, 100),
        core.heartbeatResponse(D, round, 100));
    core.elapse(90);
    assertThat(core.status().leaseValid()).as("the only voter").isTrue();
    var promote = new MembershipChange.EnterJoint(new TreeSet<>(Set.of(A, B, C, D)));
    core.step(new Event.ChangeMembership(2, promote, core.status().configurationIndex(), 1));
    assertThat(core.status().configuration().voters()).isEqualTo(Set.of(A, B, C, D));
    assertThat(core.status().leaseValid()).isFalse();
  }

  /** A follower that hears too little campaigns again and again. */
  @Test
  void aLeaderBeatsAsOftenAsTheLeastPatientFollowerNeeds() {
    leader.receive(leader.heartbeatResponse(B, confirmableRound(), 90));
    leader.elapse(100);
    assertThat(sent(leader.elapse(29), Message.Heartbeat.class)).isEmpty();
    assertThat(sent(leader.elapse(1), Message.Heartbeat.class)).hasSize(2);
  }

  @Test
  void aFollowerTellsItsTimeout() {
    CoreDriver follower = CoreDriver.withVoters(A, B, C);
    assertThat(
            sent(
                    follower.receive(new Message.Heartbeat(follower.from(B, 1), 0, 1)),
                    Message.HeartbeatResponse.class)
                .getFirst()
                .promisedNanos())
        .isEqualTo(300_000_000);
  }

  private static CoreDriver restartedWithAShorterTimeout() {
    CoreDriver follower =
        CoreDriver.with(
            Configuration.of(List.of(A, B, C)), CoreOptions.withElectionTimeoutMillis(3_000));
    follower.receive(follower.heartbeat(B, 1));
    follower.restart(300);
    return follower;
  }

  private static boolean wouldVote(CoreDriver follower) {
    var request = new Message.PreVoteRequest(follower.from(C, 2), 9, 1);
    return sent(follower.receive(request), Message.PreVoteResponse.class).getFirst().granted();
  }

  @Test
  void aMemberKeepsThePromiseThatItGaveBeforeItsRestart() {
    CoreDriver follower = restartedWithAShorterTimeout();
    follower.elapse(2_999);
    assertThat(wouldVote(follower)).isFalse();
    follower.elapse(1);
    assertThat(wouldVote(follower)).isTrue();
  }

  /** A member that campaigns votes for itself, against its promise. */
  @Test
  void norDoesItCampaignBefore() {
    CoreDriver follower = restartedWithAShorterTimeout();
    for (int millis = 0; millis < 2_900; millis += 100) {
      assertThat(sent(follower.elapse(100), Message.PreVoteRequest.class)).isEmpty();
    }
    follower.elapse(100);
    assertThat(sent(follower.elapse(600), Message.PreVoteRequest.class)).hasSize(2);
  }

  @Test
  void itRestsWhileItKeepsTheLongerPromise() {
    CoreDriver follower = restartedWithAShorterTimeout();
    follower.elapse(2_000);
    assertThat(follower.restNanos()).isEqualTo(CoreDriver.OPTIONS.longestRestNanos());
  }

  @Test
  void itWritesTheShorterPromiseDownWhenTheLongerOneIsOver() {
    CoreDriver follower = restartedWithAShorterTimeout();
    follower.elapse(2_999);
    follower.sync();
    assertThat(follower.disk().promisedNanos()).isEqualTo(3_000_000_000L);
    follower.restart(300);
    follower.elapse(2_999);
    assertThat(wouldVote(follower)).as("after another crash").isFalse();
    follower.elapse(1);
    follower.sync();
    assertThat(follower.disk().promisedNanos()).isEqualTo(300_000_000);
    assertThat(follower.elapse(100).persist()).as("once").isEmpty();
    follower.restart(300);
    follower.elapse(300);
    assertThat(wouldVote(follower)).isTrue();
  }
}
