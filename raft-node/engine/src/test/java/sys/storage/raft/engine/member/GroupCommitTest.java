package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.log.Entry;

/** How long commands wait for company, in a round of a millisecond. */
class GroupCommitTest {

  private static final long MILLI = 1_000_000;

  private final Mailbox mailbox = new Mailbox(new IdleLane(), 100, 100);
  private final GroupCommit groupCommit = new GroupCommit(mailbox);
  private long nowNanos;
  private long lastIndex;

  /** A loop that nothing wakes. */
  private static final class IdleLane implements Lane {
    @Override
    public void begin(Work work) {}

    @Override
    public void wake() {}

    @Override
    public void end() {}
  }

  @Test
  void aCommandWithoutOthersGoesAtOnce() {
    arrive(1);
    assertThat(mailbox.restNanos(nowNanos)).isZero();
  }

  @Test
  void commandsWaitWhileOthersAreOnTheirWayButNotForLong() {
    arrive(1);
    turn();
    arrive(2);
    assertThat(mailbox.restNanos(nowNanos)).isEqualTo(5 * MILLI);
    assertThat(mailbox.restNanos(nowNanos + 5 * MILLI)).isZero();
  }

  @Test
  void thoseWhoWereAnsweredAreWaitedFor() {
    arrive(4);
    turn();
    arrive(4);
    commit();
    assertThat(mailbox.restNanos(nowNanos)).isEqualTo(MILLI / 4);
    arrive(4);
    assertThat(mailbox.restNanos(nowNanos)).isZero();
    assertThat(turn()).isEqualTo(8);
  }

  @Test
  void nothingWaitsForTheOnlyClient() {
    arrive(1);
    turn();
    commit();
    arrive(1);
    assertThat(mailbox.restNanos(nowNanos)).isZero();
  }

  @Test
  void clientsThatDoNotComeBackAreNotWaitedForAgainAndAgain() {
    int waits = 0;
    for (int round = 0; round < 100; round++) {
      arrive(1);
      turn();
      arrive(1);
      commit();
      if (mailbox.restNanos(nowNanos) > 0) {
        waits++;
        nowNanos += MILLI;
      }
      turn();
      commit();
    }
    assertThat(waits).isBetween(1, 10);
  }

  private void arrive(int commands) {
    for (int i = 0; i < commands; i++) {
      mailbox.offerCommand(new Event.Propose(i, Entry.Kind.COMMAND, new byte[] {1}, false));
    }
  }

  /** Puts what waits into the log. */
  private int turn() {
    int commands = mailbox.take(nowNanos).commands();
    groupCommit.taken(commands);
    for (int i = 0; i < commands; i++) {
      groupCommit.proposed(++lastIndex, nowNanos);
    }
    groupCommit.decide(nowNanos);
    return commands;
  }

  private void commit() {
    nowNanos += MILLI;
    groupCommit.executable(lastIndex);
    groupCommit.decide(nowNanos);
  }
}
