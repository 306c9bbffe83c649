package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/**
 * A follower grants no pre-vote within one election timeout, on its own clock, of hearing from its
 * leader. The leader's lease depends on this, and so does its protection from disruptive candidates
 * (sections 4.2.3 and 6.4.1). The timeout at the time of contact applies, even if the member has
 * since restarted with a shorter one.
 */
final class LeaseIsHonoured extends Invariant {

  /**
   * When a member last heard from a leader, and in which term.
   *
   * @param untilNanos when the member's promise not to vote expires
   */
  private record Contact(long term, long nanos, long untilNanos) {}

  private final Map<MemberId, Contact> contacts = new HashMap<>();

  /** Each member's last promise from before a restart. It binds regardless of the current term. */
  private final Map<MemberId, Contact> former = new HashMap<>();

  @Override
  protected void started(MemberHistory member) {
    Contact last = contacts.remove(member.id());
    if (last != null) {
      former.merge(
          member.id(), last, (old, newer) -> old.untilNanos > newer.untilNanos ? old : newer);
    }
  }

  @Override
  protected void turned(Turn turn) {
    MemberId self = turn.member().id();
    Contact contact = contacts.get(self);
    long now = contact == null ? 0 : contact.nanos();
    boolean heard = false;
    for (Event event : turn.events()) {
      if (event instanceof Event.Tick(long nanos, long _, long _)) {
        now = Math.max(now, nanos);
      } else if (event instanceof Event.Received(Message message)) {
        heard |= isFromLeader(message) && message.envelope().term() == turn.after().term();
      }
    }
    if (contact != null && followsOn(turn, contact) && now < contact.untilNanos()) {
      check(turn, contact, now);
    }
    Contact before = former.get(self);
    if (before != null && now < before.untilNanos()) {
      check(turn, before, now);
    }
    if (heard && !refusedAny(turn)) {
      long timeout = turn.member().options().electionTimeoutNanos();
      contacts.put(self, new Contact(turn.after().term(), now, now + timeout));
    }
  }

  /** A message refused as garbled or misaddressed does not count as contact with the leader. */
  private static boolean refusedAny(Turn turn) {
    return turn.effects().notices().stream().anyMatch(Notice.MessageRefused.class::isInstance);
  }

  /** Whether the member follows the leader of the last contact both before and after this turn. */
  private static boolean followsOn(Turn turn, Contact contact) {
    return turn.after().term() == contact.term()
        && turn.before().term() == contact.term()
        && turn.before().leader().isPresent()
        && turn.after().leader().equals(turn.before().leader());
  }

  private void check(Turn turn, Contact contact, long nowNanos) {
    for (Message message : turn.effects().messages()) {
      require(
          !(message instanceof Message.PreVoteResponse response) || !response.granted(),
          turn.member(),
          "promises %s a vote, %d ns after it heard from the leader of term %d",
          message.envelope().to(),
          nowNanos - contact.nanos(),
          contact.term());
    }
  }

  private static boolean isFromLeader(Message message) {
    return message instanceof Message.AppendRequest
        || message instanceof Message.Heartbeat
        || message instanceof Message.SnapshotChunk;
  }
}
