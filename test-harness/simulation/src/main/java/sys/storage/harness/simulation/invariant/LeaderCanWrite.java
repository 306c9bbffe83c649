package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import sys.storage.raft.core.CoreOptions;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.configuration.MemberId;

/**
 * A member whose disk hangs must not remain leader. Clients would wait for it, and its heartbeats
 * would prevent the election of a leader that can write. A disk hangs if a write is pending and no
 * write has completed for ten election timeouts on the member's own clock.
 */
final class LeaderCanWrite extends Invariant {

  private static final int PATIENCE_TIMEOUTS = 10;

  /** Slack of one turn to notice that a write has begun, and one to notice the timeout. */
  private static final int TURNS = 2;

  private final Map<MemberId, Waiting> waiting = new HashMap<>();

  /** What a member has seen of its disk. */
  private static final class Waiting {
    private long issued;
    private long confirmed;
    private long nowNanos;
    private long waitedNanos;
  }

  @Override
  protected void started(MemberHistory member) {
    waiting.remove(member.id());
  }

  @Override
  protected void turned(Turn turn) {
    CoreOptions options = turn.member().options();
    long patienceNanos = PATIENCE_TIMEOUTS * options.electionTimeoutNanos();
    long longestTurnNanos = options.longestRestNanos();
    Waiting disk = waiting.computeIfAbsent(turn.member().id(), _ -> new Waiting());
    long before = disk.nowNanos;
    for (Event event : turn.events()) {
      if (event instanceof Event.Tick(long nanos, long _, long _)) {
        disk.nowNanos = Math.max(disk.nowNanos, nanos);
      } else if (event instanceof Event.Persisted(long number)) {
        disk.confirmed = number;
        disk.waitedNanos = 0;
      }
    }
    if (disk.issued > disk.confirmed) {
      // Cap the time per turn: the disk may have finished the write while the process was paused.
      disk.waitedNanos += Math.min(disk.nowNanos - before, longestTurnNanos);
    }
    turn.effects().persist().ifPresent(batch -> disk.issued = batch.number());
    require(
        !turn.leads() || disk.waitedNanos <= patienceNanos + TURNS * longestTurnNanos,
        turn.member(),
        "leads term %d, and its disk has finished no write for %d ns",
        turn.after().term(),
        disk.waitedNanos);
  }
}
