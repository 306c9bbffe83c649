package sys.storage.raft.core;

import java.util.ArrayDeque;

/**
 * Detects a leader whose disk holds up a healthy quorum. A leader executes only entries that are on
 * its own disk, so all clients wait for that disk.
 *
 * <p>The leader times one entry after another: until its own disk has the entry, and until a quorum
 * without the leader has it. Only the comparison counts. A change of leader does not help if the
 * others are as slow, or if they are no quorum.
 *
 * <p>A write is outpaced if that quorum needed less than an election timeout and the leader over
 * four times as long. In a joint configuration, both majorities must be faster. Only writes of at
 * least a tenth of a timeout count as slow. A stalled leader whose transfer fails steps down. A
 * leader that was too slow campaigns two timeouts late for the next hundred.
 *
 * <p>Reads and lease renewals write nothing, so an idle leader serves them with a hung disk, and
 * hands over after the first new entry.
 */
final class LeaderPace {

  /**
   * How many times slower than the others a leader must be. Equal disks differ by a factor of up to
   * two, because an entry may have to wait for the write before it.
   */
  private static final int FACTOR = 4;

  /** Slow writes may add up to this many election timeouts. */
  private static final int SLOW_TIMEOUTS = 5;

  private static final int RECENT_WRITES = 16;
  private static final int RECENT_TIMEOUTS = 10;

  private final Node node;
  private final Replication replication;
  private final long timeoutNanos;

  /** A write that takes less than this is never slow. */
  private final long noticeableNanos;

  private final ArrayDeque<TimedWrite> recent = new ArrayDeque<>();
  private TimedWrite watched;

  /** The last entry of the log, which is watched next. */
  private TimedWrite newest;

  /** The total time of slow writes. Each normal write takes a quarter off. */
  private long slowNanos;

  LeaderPace(Node node, Replication replication) {
    this.node = node;
    this.replication = replication;
    this.timeoutNanos = node.options.electionTimeoutNanos();
    this.noticeableNanos = timeoutNanos / 10;
    this.newest = new TimedWrite(node.log.lastIndex() + 1);
    this.watched = newest;
  }

  /** Updates the times. Called once per turn, after all acknowledgements are processed. */
  void look() {
    if (!watched.isComplete()) {
      long othersIndex = replication.indexHeldByOthers();
      watched.advance(othersIndex);
      if (newest.index > watched.index) {
        newest.advance(othersIndex);
      }
      if (watched.isComplete()) {
        record(watched);
      } else if (watched.isNoticeable() && !replication.areOthersAQuorum()) {
        restart(); // the absence of a member says nothing about its disk
      }
    }
    if (node.log.lastIndex() > newest.index) {
      newest = new TimedWrite(node.log.lastIndex());
    }
    if (watched.isComplete()) {
      watched = newest;
    }
  }

  /** Whether the others have an entry that has been pending here for too long. */
  boolean isStuck() {
    return !watched.isHere && watched.ownNanos >= stallLimitNanos() && isOutpaced(watched);
  }

  /** A stalled leader gets as much time as a silent one. */
  private long stallLimitNanos() {
    return timeoutNanos;
  }

  /** Whether this leader's writes finish, but most of them much later than those of the others. */
  boolean isSlow() {
    return slowNanos >= SLOW_TIMEOUTS * timeoutNanos;
  }

  /** Makes {@link #isSlow} wait for new evidence. */
  void forgetSlowWrites() {
    slowNanos = 0;
  }

  private void restart() {
    newest = new TimedWrite(node.log.lastIndex());
    watched = newest;
    forgetSlowWrites();
  }

  private void record(TimedWrite write) {
    boolean slow = write.ownNanos >= noticeableNanos && isOutpaced(write);
    slowNanos = slow ? slowNanos + write.ownNanos : slowNanos * 3 / 4;
    if (recent.size() == RECENT_WRITES) {
      recent.removeFirst();
    }
    recent.add(write);
  }

  /**
   * Members that need an election timeout for a write could not even record their votes in time.
   */
  private boolean isOutpaced(TimedWrite write) {
    return write.isAtOthers
        && write.othersNanos < timeoutNanos
        && write.ownNanos > FACTOR * Math.max(write.othersNanos, slowestOfOthersNanos());
  }

  /** Erratic disks are fast now and then, so one fast write of the others proves little. */
  private long slowestOfOthersNanos() {
    return recent.stream()
        .filter(write -> node.now() - write.updatedNanos < RECENT_TIMEOUTS * timeoutNanos)
        .mapToLong(write -> write.othersNanos)
        .max()
        .orElse(0);
  }

  /** How long an entry has taken so far, excluding pauses of this process. */
  private final class TimedWrite {
    private final long index;
    private long updatedNanos = node.now();
    private long ownNanos;
    private long othersNanos;
    private boolean isHere;
    private boolean isAtOthers;

    TimedWrite(long index) {
      this.index = index;
    }

    void advance(long othersIndex) {
      long passed = Math.min(node.passed(), node.now() - updatedNanos);
      updatedNanos = node.now();
      if (!isHere) {
        ownNanos += passed;
        isHere = node.durability.durableIndex() >= index;
      }
      if (!isAtOthers) {
        othersNanos += passed;
        isAtOthers = othersIndex >= index;
      }
    }

    boolean isComplete() {
      return isHere && isAtOthers;
    }

    boolean isNoticeable() {
      return Math.max(ownNanos, othersNanos) >= noticeableNanos;
    }
  }
}
