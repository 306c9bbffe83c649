package sys.storage.raft.node.member;

/**
 * Decides how long to hold commands back, so that many share one disk write, and one message and
 * response per peer.
 *
 * <ul>
 *   <li>While earlier commands are being replicated to a quorum, later ones wait for a bounded
 *       time.
 *   <li>After a round, the loop waits briefly for the next commands of the clients that it has just
 *       answered. Otherwise the clients would split into two alternating groups, and each batch
 *       would hold only half of them.
 * </ul>
 *
 * <p>Only the event loop uses this class.
 */
final class GroupCommit {

  /**
   * The limit on holding commands: a few rounds with a LAN and a fast disk, or half a WAN round.
   */
  private static final long LONGEST_HOLD_NANOS = 5_000_000;

  /** The wait for answered clients is at most the duration of the last round divided by this. */
  private static final int PATIENCE_PART = 4;

  private static final long LONGEST_PATIENCE_NANOS = 500_000;

  /** The minimum number of rounds that skip the wait after clients failed to return in time. */
  private static final int LEAST_RESIGNATION = 4;

  private static final int MOST_RESIGNATION = 256;

  private final Mailbox mailbox;

  /** The index and the time of the last command that was appended to the log. */
  private long proposedIndex;

  private long proposedNanos;

  /** The number of commands that this leader has proposed in the current round. */
  private int proposed;

  private long executableIndex;

  /** How many commands were awaited after the last round; 0 for none. */
  private int awaited;

  private int resignation = LEAST_RESIGNATION;
  private int roundsWithoutPatience;

  GroupCommit(Mailbox mailbox) {
    this.mailbox = mailbox;
  }

  /**
   * Records whether the awaited commands arrived in time, and backs off if they did not.
   *
   * @param commands the number of commands that the turn took from the mailbox
   */
  void taken(int commands) {
    if (commands > 0 && awaited > 0) {
      if (commands >= awaited) {
        resignation = LEAST_RESIGNATION;
      } else {
        roundsWithoutPatience = resignation;
        resignation = Math.min(2 * resignation, MOST_RESIGNATION);
      }
      awaited = 0;
    }
  }

  /** A command was put into the log. */
  void proposed(long index, long nowNanos) {
    proposedIndex = index;
    proposedNanos = nowNanos;
    proposed++;
  }

  /** Entries are committed, and will be executed now. */
  void executable(long index) {
    executableIndex = index;
  }

  /** Decides after each turn how long the mailbox holds commands back. */
  void decide(long nowNanos) {
    if (proposedIndex > executableIndex) {
      mailbox.hold(proposedNanos + LONGEST_HOLD_NANOS, Integer.MAX_VALUE);
    } else if (proposed > 0) {
      endRound(nowNanos);
    }
  }

  private void endRound(long nowNanos) {
    int waiting = mailbox.commands();
    int answered = proposed;
    proposed = 0;
    if (waiting == 0 || roundsWithoutPatience > 0) {
      roundsWithoutPatience = Math.max(0, roundsWithoutPatience - 1);
      mailbox.hold(nowNanos, 0);
      return;
    }
    awaited = waiting + answered;
    long round = nowNanos - proposedNanos;
    mailbox.hold(nowNanos + Math.min(round / PATIENCE_PART, LONGEST_PATIENCE_NANOS), awaited);
  }
}
