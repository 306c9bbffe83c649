package sys.storage.raft.engine.member;

/**
 * A member's queue lengths at one moment, for metrics.
 *
 * @param unappliedBytes the size of the snapshot and the committed log that the state still lacks
 * @param loopSilenceNanos time since the loop last began a turn
 */
public record MemberLoad(
    int mailbox,
    int pendingRequests,
    int queuedWrites,
    int queuedApplies,
    long logBytes,
    long unappliedBytes,
    long loopSilenceNanos) {}
