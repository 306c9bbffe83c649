package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/**
 * Once a follower holds a committed entry, its leader sends it the commit index within a fixed time
 * on the leader's clock. A reachable follower thus knows of a commit after that time and one
 * message's delay, whatever the election timeout is. A pause of the leader does not count.
 */
final class CommitsAreTold extends Invariant {

  /** The leader waits 3 ms, and a member reports a turn as late only beyond a further 10 ms. */
  private static final long BOUND_NANOS = 14_000_000;

  private static final long NOTHING_OWED = Long.MAX_VALUE;

  private final Map<MemberId, Map<MemberId, Follower>> byLeader = new HashMap<>();

  private static final class Follower {
    private long told;
    private long owedSinceNanos = NOTHING_OWED;
  }

  @Override
  protected void turned(Turn turn) {
    if (!turn.ledOn()) {
      byLeader.remove(turn.member().id());
    }
    if (!turn.leads()) {
      return;
    }
    Map<MemberId, Follower> followers =
        byLeader.computeIfAbsent(turn.member().id(), _ -> new HashMap<>());
    for (Message message : turn.effects().messages()) {
      Follower receiver = followers.computeIfAbsent(message.envelope().to(), _ -> new Follower());
      receiver.told = Math.max(receiver.told, commitIn(message));
    }
    for (Event event : turn.events()) {
      if (event instanceof Event.Tick tick) {
        turn.after().peers().forEach(peer -> check(turn, tick, peer, followers));
      }
    }
  }

  private void check(
      Turn turn, Event.Tick tick, CoreStatus.PeerStatus peer, Map<MemberId, Follower> followers) {
    Follower follower = followers.computeIfAbsent(peer.member(), _ -> new Follower());
    if (follower.owedSinceNanos != NOTHING_OWED) {
      long waited = tick.nowNanos() - tick.lateNanos() - follower.owedSinceNanos;
      require(
          waited <= BOUND_NANOS,
          turn.member(),
          "has kept a commit from %s for %d ns",
          peer.member(),
          waited);
    }
    boolean owed = follower.told < Math.min(peer.matchIndex(), turn.after().commitIndex());
    follower.owedSinceNanos =
        owed ? Math.min(follower.owedSinceNanos, tick.nowNanos()) : NOTHING_OWED;
  }

  private static long commitIn(Message message) {
    if (message instanceof Message.AppendRequest append) {
      return Math.min(append.commit(), append.previousIndex() + append.entries().size());
    }
    return message instanceof Message.Heartbeat heartbeat ? heartbeat.commit() : 0;
  }
}
