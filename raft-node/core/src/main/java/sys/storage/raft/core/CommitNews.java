package sys.storage.raft.core;

/**
 * Decides when a leader spends messages on the commit index alone. Watches and serializable reads
 * at a follower wait for that index, but under load the next append carries it for free.
 */
final class CommitNews {

  /** How long the index waits for an append. It does not depend on the election timeout. */
  private static final long WAIT_NANOS = 1_000_000;

  /** After a wait in vain, so many messages go out at once before the leader waits again. */
  private static final int UNDELAYED = 64;

  private final Node node;
  private final Replication replication;
  private long dueNanos = Long.MAX_VALUE;
  private int undelayed;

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
      dueNanos = Long.MAX_VALUE;
    } else if (quiet && undelayed > 0) {
      undelayed--;
      send();
    } else if (node.now() >= dueNanos) {
      undelayed = quiet ? UNDELAYED : 0;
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
