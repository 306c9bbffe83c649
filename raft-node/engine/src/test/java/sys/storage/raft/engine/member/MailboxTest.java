package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;

class MailboxTest {

  private static final int CLIENT_LIMIT = 2;
  private static final int ANY = Integer.MAX_VALUE;

  private final CountingLane loop = new CountingLane();
  private final Mailbox mailbox = new Mailbox(loop, CLIENT_LIMIT, 10);

  /** Counts how often it is woken. */
  private static class CountingLane implements Lane {
    int wakeUps;

    @Override
    public void begin(Work work) {}

    @Override
    public void wake() {
      wakeUps++;
    }

    @Override
    public void end() {}
  }

  @Test
  void commandsThatCameMeanwhileAreTakenTogether() {
    Event.Propose first = command(1);
    Event.Propose second = command(2);
    mailbox.offerCommand(first);
    mailbox.offerCommand(second);
    assertThat(mailbox.restNanos(0)).isZero();
    assertThat(mailbox.take(0).events()).containsExactly(first, second);
    assertThat(mailbox.restNanos(0)).isEqualTo(Work.UNTIL_WOKEN);
  }

  @Test
  void otherEventsPassWhileCommandsAreHeldBack() {
    var persisted = new Event.Persisted(1);
    mailbox.hold(100, ANY);
    mailbox.offerCommand(command(1));
    mailbox.post(persisted);
    assertThat(mailbox.take(50).events()).containsExactly(persisted);
    assertThat(mailbox.size()).isEqualTo(1);
  }

  @Test
  void commandsAreHeldBackNoLongerThanGiven() {
    Event.Propose command = command(1);
    mailbox.hold(100, ANY);
    mailbox.offerCommand(command);
    assertThat(mailbox.restNanos(40)).isEqualTo(60);
    assertThat(mailbox.restNanos(100)).isZero();
    assertThat(mailbox.take(100).events()).containsExactly(command);
  }

  /** A client that writes alone would otherwise cost the loop's thread two wake-ups a write. */
  @Test
  void theLoopKeepsNoTimeBeforeACommandIsHeldBack() {
    mailbox.hold(100, ANY);
    assertThat(mailbox.restNanos(0)).isEqualTo(Work.UNTIL_WOKEN);
    mailbox.offerCommand(command(1));
    assertThat(loop.wakeUps).isEqualTo(1);
    mailbox.offerCommand(command(2));
    assertThat(loop.wakeUps).isEqualTo(1);
  }

  @Test
  void commandsThatAreEnoughGoAtOnce() {
    mailbox.hold(100, 2);
    mailbox.offerCommand(command(1));
    assertThat(mailbox.restNanos(0)).isPositive();
    int before = loop.wakeUps;
    mailbox.offerCommand(command(2));
    assertThat(loop.wakeUps).isEqualTo(before + 1);
    assertThat(mailbox.restNanos(0)).isZero();
    assertThat(mailbox.take(0).commands()).isEqualTo(2);
  }

  @Test
  void aCommandWakesALoopThatHoldsNothing() {
    mailbox.offerCommand(command(1));
    assertThat(loop.wakeUps).isEqualTo(1);
  }

  @Test
  void moreCommandsThanTheLimitAreTurnedAway() {
    assertThat(mailbox.offerCommand(command(1))).isTrue();
    assertThat(mailbox.offerCommand(command(2))).isTrue();
    assertThat(mailbox.offerCommand(command(3))).isFalse();
    mailbox.take(0);
    assertThat(mailbox.offerCommand(command(3))).isTrue();
  }

  @Test
  void aClosedMailboxTakesNothingAndGivesNothing() {
    mailbox.offerCommand(command(1));
    mailbox.close();
    assertThat(mailbox.offerCommand(command(2))).isFalse();
    assertThat(mailbox.restNanos(0)).isEqualTo(Work.UNTIL_WOKEN);
    assertThat(mailbox.take(0)).isEqualTo(Mailbox.Turn.EMPTY);
  }

  /** The thread that brings messages may have meant to help the loop when it had brought all. */
  @Test
  @Timeout(30)
  void aPeerThatWaitsForRoomWakesTheLoop() throws InterruptedException {
    var woken = new CountDownLatch(1);
    var narrow =
        new Mailbox(
            new CountingLane() {
              @Override
              public void wake() {
                woken.countDown();
              }

              @Override
              public void help() {}
            },
            CLIENT_LIMIT,
            1);
    var self = new MemberId("demo-0", new UUID(1, 1));
    var message =
        new Event.Received(
            new Message.Heartbeat(new Envelope(new UUID(1, 2), self, self, 1), 0, 0));
    narrow.putMessage(message);
    Thread taker =
        Thread.ofPlatform()
            .start(() -> {
              try {
                woken.await();
                narrow.take(0);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    narrow.putMessage(message);
    taker.join();
    assertThat(narrow.take(0).events()).containsExactly(message);
  }

  private static Event.Propose command(long id) {
    return new Event.Propose(id, Entry.Kind.COMMAND, new byte[] {1}, false);
  }
}
