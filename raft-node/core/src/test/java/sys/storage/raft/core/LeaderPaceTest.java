package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.core.driver.CoreDriver.A;
import static sys.storage.raft.core.driver.CoreDriver.B;
import static sys.storage.raft.core.driver.CoreDriver.C;
import static sys.storage.raft.core.driver.CoreDriver.D;
import static sys.storage.raft.core.driver.CoreDriver.sent;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.driver.CoreDriver;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;

/** A leader hands over if its disk holds up a healthy quorum. The election timeout is 300 ms. */
class LeaderPaceTest {

  private static final int TURN_MILLIS = 10;

  private final List<MemberId> successors = new ArrayList<>();
  private CoreDriver core = leading(CoreDriver.withVoters(A, B, C), B, C);

  @Test
  void aHungLeaderHandsOverToTheFastestVoterAfterAnElectionTimeout() {
    core.propose(10);
    acknowledge(C);
    pass(10);
    acknowledge(B);
    pass(280);
    assertThat(successors).isEmpty();
    pass(10);
    assertThat(successors).containsExactly(C);
  }

  @Test
  void aHungLeaderStepsDownIfNobodyTakesOverAndThenCampaignsLast() {
    core.propose(10);
    acknowledge(B, C);
    pass(600);
    assertThat(core.status().role()).isEqualTo(Role.FOLLOWER);
    core.sync();
    pass(890);
    assertThat(core.status().role()).isEqualTo(Role.FOLLOWER);
    pass(310);
    assertThat(core.status().role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 10, true",
    "400, 50, true",
    "2000, 200, true",
    "20, 0, false",
    "200, 100, false",
    "1000, 1000, false",
    "2000, 400, false"
  })
  void onlyALeaderThatIsMuchSlowerThanTheOthersHandsOver(int own, int others, boolean handsOver) {
    for (int i = 0; i < 100 && successors.isEmpty(); i++) {
      write(own, others);
    }
    assertThat(!successors.isEmpty()).isEqualTo(handsOver);
  }

  @Test
  void aHungLeaderThatSendsASnapshotAlsoHandsOverAfterAnElectionTimeout() {
    var withLearner =
        new Configuration(
            new TreeSet<>(List.of(A, B, C)),
            new TreeSet<>(),
            new TreeSet<>(List.of(D)),
            new TreeSet<>());
    core = leading(CoreDriver.with(withLearner), B, C);
    write(0, 0);
    long index = core.status().commitIndex();
    byte[] file = new byte[33 << 20];
    var snapshot =
        new SnapshotMetadata(index, core.status().term(), 0, 1, 0, withLearner, file.length);
    core.disk().saveSnapshot(snapshot, file);
    write(0, 0);
    core.step(new Event.SnapshotSaved(snapshot), new Event.LogTooLarge(index));
    core.sync();
    pass(200);
    assertThat(core.status().sendsFromDisk()).isTrue();

    core.propose(10);
    acknowledge(B, C);
    pass(300 - TURN_MILLIS);
    assertThat(successors).isEmpty();
    pass(TURN_MILLIS);
    assertThat(successors).hasSize(1);

    acknowledge(D);
    assertThat(core.status().sendsFromDisk()).isFalse();
  }

  @Test
  void occasionalShortStallsCauseNoElection() {
    for (int i = 0; i < 100; i++) {
      write(i % 5 == 0 ? 290 : 0, 0);
    }
    assertThat(successors).isEmpty();
  }

  @Test
  void oneFastWriteOfErraticDisksCausesNoElection() {
    write(600, 600);
    write(600, 10);
    assertThat(successors).isEmpty();
  }

  @Test
  void aPauseOfTheProcessCausesNoElection() {
    core.propose(10);
    acknowledge(B, C);
    core.stepAfter(
        2_000,
        new Event.Received(core.heartbeatResponse(B, 1)),
        new Event.Received(core.heartbeatResponse(C, 1)));
    assertThat(core.status().transferTarget()).isEmpty();
  }

  @Test
  void aSlowLeaderTakesWritesAgainIfNobodyTakesOver() {
    for (int i = 0; i < 15; i++) {
      write(100, 0);
    }
    assertThat(core.status().transferTarget()).isPresent();
    pass(300);
    assertThat(core.propose(10).replies()).singleElement().isInstanceOf(Reply.Proposed.class);
  }

  @Test
  void aSlowSoleVoterStaysLeader() {
    core = CoreDriver.withVoters(A);
    core.sync();
    core.sync();
    core.propose(10);
    pass(2_000);
    assertThat(core.status().role()).isEqualTo(Role.LEADER);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothHalvesOfAJointConfigurationMustBeHealthy(boolean outgoingAreHealthy) {
    var joint =
        new Configuration(
            new TreeSet<>(List.of(A, B, D)),
            new TreeSet<>(List.of(A, B, C)),
            new TreeSet<>(),
            new TreeSet<>());
    core = leading(CoreDriver.with(joint), B, C, D);
    core.propose(10);
    if (outgoingAreHealthy) {
      acknowledge(C);
    }
    pass(10);
    acknowledge(B, D);
    pass(290);
    assertThat(successors).hasSize(outgoingAreHealthy ? 1 : 0).doesNotContain(C);
  }

  private static CoreDriver leading(CoreDriver core, MemberId... peers) {
    core.lead(peers);
    for (MemberId peer : peers) {
      core.receive(core.accepted(peer, core.status().lastIndex()));
    }
    return core;
  }

  private void write(int ownMillis, int othersMillis) {
    core.propose(10);
    pass(othersMillis);
    acknowledge(B, C);
    pass(ownMillis - othersMillis);
    answer(core.sync());
  }

  private void acknowledge(MemberId... peers) {
    for (MemberId peer : peers) {
      answer(core.receive(core.accepted(peer, core.status().lastIndex())));
    }
  }

  private void pass(int millis) {
    for (int passed = 0; passed < millis; passed += TURN_MILLIS) {
      answer(core.elapse(TURN_MILLIS));
    }
  }

  /** The peers answer heartbeats, but none of them campaigns. */
  private void answer(Effects effects) {
    sent(effects, Message.TimeoutNow.class).forEach(it -> successors.add(it.envelope().to()));
    for (Message.Heartbeat beat : sent(effects, Message.Heartbeat.class)) {
      core.receive(core.heartbeatResponse(beat.envelope().to(), beat.readRound()));
    }
  }
}
