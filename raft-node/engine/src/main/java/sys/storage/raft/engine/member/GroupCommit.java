package sys.storage.raft.engine.member;

/**
 * Decides how long to delay commands, so that many share one disk write, and one message and
 * response per peer. A round is the time from proposing a batch of commands until it is committed.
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
   * The longest delay of a command. It equals a few rounds on a LAN with a fast disk, or half a
   * round on a WAN.
   */
  private static final long LONGEST_HOLD_NANOS = 5_000_000;

  /**
   * The wait for the next commands of clients that were just answered is limited to the duration of
   * the last round divided by this number.
   */
  private static final int PATIENCE_PART = 4;

  private static final long LONGEST_PATIENCE_NANOS = 500_000;

  /**
   * If the clients do not send their next commands in time, the wait is skipped for at least this
   * many rounds.
   */
  private static final int LEAST_RESIGNATION = 4;

  private static final int MOST_RESIGNATION = 256;

  private final Mailbox mailbox;

  /** The index and the time of the last command that was appended to the log. */
  private long proposedIndex;

  private long proposedNanos;

  /** The number of commands that this leader has proposed in the current round. */
  private int proposed;

  private long executableIndex;

  /** How many commands the loop has been waiting for since the last round; 0 if it is not. */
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
