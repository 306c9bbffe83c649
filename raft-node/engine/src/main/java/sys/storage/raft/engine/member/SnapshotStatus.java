package sys.storage.raft.engine.member;

/**
 * Where a member is in its cycle of snapshots, for metrics.
 *
 * @param dueRatio from 0 to 1; a snapshot starts at 1
 * @param unsavedLogBytes the size of the log after the newest snapshot
 */
public record SnapshotStatus(double dueRatio, boolean inProgress, long unsavedLogBytes) {}
