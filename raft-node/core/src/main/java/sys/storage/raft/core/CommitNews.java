package sys.storage.raft.core;

/**
 * Decides when a leader spends messages on the commit index alone. Watches and serializable reads
 * at a follower wait for that index, but under load the next append carries it for free.
 */
final class CommitNews {

  /** How long the index waits for an append. It does not depend on the election timeout. */
  private static final long WAIT_NANOS = 3_000_000;

  /**
   * After a wait in vain, so many messages go out at once before the leader waits again. The number
   * doubles with each such wait, because the clients then seem to wait for the news themselves.
   */
  private static final int FIRST_UNDELAYED = 4;

  private static final int MOST_UNDELAYED = 256;

  private final Node node;
  private final Replication replication;
  private long dueNanos = Long.MAX_VALUE;
  private int undelayed;
  private int nextUndelayed = FIRST_UNDELAYED;

  CommitNews(Node node, Replication replication) {
    this.node = node;
    this.replication = replication;
  }

  long dueNanos() {
    return dueNanos;
  }

  /** Sends the commit index, or plans to. Call this after the appends of a turn. */
  void endTurn() {
    boolean quiet = node.commit() == node.log.lastIndex();
    if (!replication.hasNews()) {
      if (dueNanos != Long.MAX_VALUE && !quiet) {
        nextUndelayed = FIRST_UNDELAYED; // An append has carried the index.
      }
      dueNanos = Long.MAX_VALUE;
    } else if (quiet && undelayed > 0) {
      undelayed--;
      send();
    } else if (node.now() >= dueNanos) {
      if (quiet) {
        undelayed = nextUndelayed;
        nextUndelayed = Math.min(2 * nextUndelayed, MOST_UNDELAYED);
      }
      send();
    } else {
      dueNanos = Math.min(dueNanos, node.now() + WAIT_NANOS);
    }
  }

  private void send() {
    replication.sendNews();
    dueNanos = Long.MAX_VALUE;
  }
}
