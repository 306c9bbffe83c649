package sys.storage.raft.engine.storage;

/**
 * Settings for the log and its recovery.
 *
 * @param segmentBytes the size of a log segment, a multiple of 512. A small volume gets smaller
 *     segments. A batch that exceeds the size gets a segment of its own
 * @param logOutweighsSnapshot whether a log that starts at entry 1 is kept even if it disagrees
 *     with the snapshot. The snapshot then only shows what was executed. This is for the unsafe
 *     modes, in which a log can lose entries that the state machine has executed. If false, such a
 *     log is taken for the result of a crash during a snapshot installation, and the snapshot
 *     replaces it
 */
public record StorageOptions(int segmentBytes, boolean logOutweighsSnapshot) {

  public static final StorageOptions DEFAULTS = new StorageOptions(64 << 20, false);

  private static final int MIN_SEGMENT_BYTES = 4 << 10;
  private static final int MAX_SEGMENT_BYTES = 1 << 30;

  /**
   * Validates the segment size.
   *
   * @throws IllegalArgumentException when the size is out of range or not a multiple of 512
   */
  public StorageOptions {
    if (segmentBytes < MIN_SEGMENT_BYTES
        || segmentBytes > MAX_SEGMENT_BYTES
        || segmentBytes % 512 != 0) {
      throw new IllegalArgumentException(
          "segmentBytes %d must be a multiple of 512 from %d to %d"
              .formatted(segmentBytes, MIN_SEGMENT_BYTES, MAX_SEGMENT_BYTES));
    }
  }
}
