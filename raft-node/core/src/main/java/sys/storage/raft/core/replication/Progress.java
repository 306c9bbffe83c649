package sys.storage.raft.core.replication;

/**
 * The replication progress of one peer.
 *
 * <p>{@code match} is what the peer has acknowledged as durable. It never decreases, and is never
 * set from a hint (doing so caused an unsafe commit in microsoft/CCF #5325). {@code next} is an
 * estimate of the next entry that the peer needs.
 *
 * <pre>
 * PROBE     -- an append is accepted ------------------------> REPLICATE
 * REPLICATE -- an append is rejected, the peer unreachable --> PROBE
 * PROBE     -- what the peer needs is compacted -------------> SNAPSHOT
 * SNAPSHOT  -- installed, or it caught up in another way ----> PROBE
 * </pre>
 */
public final class Progress {

  /** How the leader replicates to the peer. */
  public enum State {
    /** One append at a time, until the point where the logs agree is found. */
    PROBE,
    /** Appends are pipelined. */
    REPLICATE,
    /** A snapshot is on its way, and no append. */
    SNAPSHOT
  }

  private final InflightWindow inflight;
  private State state = State.PROBE;
  private long match;
  private long next;
  private boolean probeSent;
  private long knownCommit;
  private long contactNanos;
  private long acknowledgedRound;
  private long promisedNanos;
  private long movedNanos;

  /**
   * @param lastIndex the leader's last index: the first guess is that the peer has it
   */
  public Progress(long lastIndex, int maxInflightMessages, long maxInflightBytes) {
    this.next = lastIndex + 1;
    this.inflight = new InflightWindow(maxInflightMessages, maxInflightBytes);
  }

  public State state() {
    return state;
  }

  /** The last index that the peer has acknowledged as durable. */
  public long match() {
    return match;
  }

  /** Index of the next entry to send; always greater than {@link #match}. */
  public long next() {
    return next;
  }

  /** Whether an append may be sent now. */
  public boolean canSend() {
    return switch (state) {
      case PROBE -> !probeSent;
      case REPLICATE -> !inflight.isFull();
      case SNAPSHOT -> false;
    };
  }

  /** Entries {@code next..lastIndex} were sent; none when {@code lastIndex < next}. */
  public void sent(long lastIndex, long bytes, long nowNanos) {
    if (inflight.isEmpty()) {
      movedNanos = nowNanos;
    }
    if (state == State.PROBE) {
      probeSent = true;
    } else if (lastIndex >= next) {
      inflight.add(lastIndex, bytes);
      next = lastIndex + 1;
    }
  }

  /** The peer has made everything up to the index durable. */
  public void accepted(long index, long nowNanos) {
    movedNanos = nowNanos;
    match = Math.max(match, index);
    next = Math.max(next, match + 1);
    inflight.freeUpTo(match);
    if (state == State.PROBE) {
      becomeReplicate();
    }
  }

  /**
   * The peer rejected an append.
   *
   * @param rejected index of the entry before those that were sent
   * @param retryFrom the next index to try
   * @return false if the rejection is outdated and was ignored
   */
  public boolean rejected(long rejected, long retryFrom) {
    boolean news =
        switch (state) {
          case PROBE -> rejected == next - 1;
          case REPLICATE -> rejected > match;
          case SNAPSHOT -> false;
        };
    if (news) {
      becomeProbe();
      next = Math.max(Math.min(retryFrom, rejected), match + 1);
    }
    return news;
  }

  /**
   * Resets the progress after the peer rejected entries that it had acknowledged. Only in an unsafe
   * mode.
   */
  public void forget(long rejected) {
    match = 0;
    becomeProbe();
    next = rejected + 1;
  }

  /**
   * Whether an acknowledgement is overdue, which suggests that an append or its response was lost.
   * Returns true at most once per {@code patienceNanos}.
   */
  public boolean isStuck(long lastIndex, long nowNanos, long patienceNanos) {
    boolean stuck =
        state == State.REPLICATE && match < lastIndex && nowNanos - movedNanos >= patienceNanos;
    if (stuck) {
      movedNanos = nowNanos;
    }
    return stuck;
  }

  /** Resumes from the last acknowledged index, because appends in flight may be lost. */
  public void becomeProbe() {
    state = State.PROBE;
    next = match + 1;
    probeSent = false;
    inflight.clear();
  }

  public void becomeSnapshot() {
    state = State.SNAPSHOT;
    inflight.clear();
  }

  private void becomeReplicate() {
    state = State.REPLICATE;
    next = match + 1;
    inflight.clear();
  }

  /** Keeps a probe back until the peer is heard. */
  public void pauseProbe() {
    probeSent = true;
  }

  public void resumeProbe() {
    probeSent = false;
  }

  /** When the peer was last heard, by the core's clock; 0 when never. */
  public long contactNanos() {
    return contactNanos;
  }

  public void heard(long nowNanos) {
    contactNanos = nowNanos;
  }

  /** The latest round of leadership confirmation that the peer answered. */
  public long acknowledgedRound() {
    return acknowledgedRound;
  }

  /** The peer knows that everything up to here is committed. */
  public long knownCommit() {
    return knownCommit;
  }

  /**
   * How long after the round the peer will not vote for another candidate; 0 if the peer has not
   * answered that round or stated no timeout.
   */
  public long promisedNanos(long round) {
    return acknowledgedRound >= round ? promisedNanos : 0;
  }

  /**
   * Records the peer's response to a round. A delayed response may predate a restart of the peer.
   */
  public void confirmed(long round, long commit, long promised) {
    if (round >= acknowledgedRound) {
      acknowledgedRound = round;
      promisedNanos = promised;
    }
    knownCommit = Math.max(knownCommit, commit);
  }
}
