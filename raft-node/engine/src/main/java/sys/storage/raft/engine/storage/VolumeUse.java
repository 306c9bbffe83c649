package sys.storage.raft.engine.storage;

/**
 * The usage of a member's volume, and the budget for its space. The log is shortened to make room
 * for the next snapshot. New data is refused before the log and that snapshot would stop fitting.
 * Otherwise the member could never write a snapshot, and so could never compact its log.
 *
 * @param freeBytes the free space on the volume
 * @param logBytes the size of the log, including the space that is zero-filled in advance
 * @param unsavedBytes the size of the part of the log that the newest snapshot does not cover
 * @param snapshotBytes the total size of all snapshots
 * @param newestSnapshotBytes the size of the newest snapshot
 */
public record VolumeUse(
    long freeBytes,
    long logBytes,
    long unsavedBytes,
    long snapshotBytes,
    long newestSnapshotBytes) {

  private static final int MIN_SEGMENT_BYTES = 4 << 10;
  private static final int SECTOR_BYTES = 512;

  private static final long MAX_SHARE_BYTES = 128L << 20;
  private static final long USUAL_LOG_BYTES = 1L << 30;

  /** Limits the segment size to 1/64 of the member's capacity, but to no less than 4 KiB. */
  static int segmentBytes(long capacityBytes, int largest) {
    long fitting = Math.max(MIN_SEGMENT_BYTES, capacityBytes / 64 / SECTOR_BYTES * SECTOR_BYTES);
    return (int) Math.min(largest, fitting);
  }

  /**
   * Returns the space that the member can use. This is less than the volume's size if other
   * programs write to the volume.
   */
  public long capacityBytes() {
    return freeBytes + logBytes + snapshotBytes;
  }

  /**
   * Returns 1/16 of the capacity, but at most 128 MiB. This much space is reserved for the writes
   * that are never refused (deletions, membership changes and elections), and has to last until a
   * snapshot frees space.
   */
  public long shareBytes() {
    return Math.min(capacityBytes() / 16, MAX_SHARE_BYTES);
  }

  /**
   * Returns the {@link #unsavedBytes} above which the volume needs a snapshot. The limit leaves
   * room for the writes that arrive during that snapshot.
   */
  public long unsavedLimitBytes() {
    return Math.max(shareBytes(), Math.min(capacityBytes() / 8, roomBytes() / 2));
  }

  /**
   * Returns an upper bound for the size of the next snapshot. The bound holds because no entry adds
   * more than its own size to the state.
   */
  public long nextSnapshotBytes() {
    return newestSnapshotBytes + unsavedBytes;
  }

  /**
   * Returns the size up to which retained history may enlarge a snapshot. Three such snapshots fit
   * beside the longest log, so that history never makes a write wait for space.
   */
  public long snapshotRoomBytes() {
    return capacityBytes() / 8;
  }

  /** Returns the space left for new data; negative if the next snapshot and reserve do not fit. */
  public long roomBytes() {
    return freeBytes - nextSnapshotBytes() - shareBytes();
  }

  /**
   * Returns whether older snapshots and entries must be deleted, so that writes need not wait for
   * space.
   */
  public boolean isShort() {
    return missingBytes() > 0;
  }

  /**
   * Returns the size limit for the log. The limit is at most a quarter of the capacity, and is
   * lower when the volume is short of space. It exceeds 1 GiB only for a large snapshot, so that a
   * peer that has received the previous snapshot can continue from the log.
   */
  public long logLimitBytes() {
    return logLimitFor(newestSnapshotBytes / 3 * 2);
  }

  /**
   * Returns the size limit for the log while a receiver catches up from a snapshot. A receiver that
   * falls behind by twice the snapshot is slower than the writes, so more log would not help it.
   */
  public long transferLogLimitBytes() {
    return logLimitFor(newestSnapshotBytes * 2);
  }

  private long logLimitFor(long wantedBytes) {
    long useful = Math.max(USUAL_LOG_BYTES, wantedBytes);
    return Math.min(Math.min(capacityBytes() / 4, useful), logBytes - Math.max(0, missingBytes()));
  }

  private long missingBytes() {
    return capacityBytes() / 4 - roomBytes();
  }
}
