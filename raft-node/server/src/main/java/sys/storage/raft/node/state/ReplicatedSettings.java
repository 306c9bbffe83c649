package sys.storage.raft.node.state;

import java.nio.ByteBuffer;

/**
 * The contents of a feature level entry: the settings that all members use from that entry on.
 *
 * <p>A member's local settings must never affect what an entry does. Otherwise two members would
 * execute the entry differently, and their states would diverge permanently. The leader therefore
 * writes its own settings into the log.
 *
 * <p>The binary form, with sizes in bytes, starts with the level (1). From {@link #LEVEL} on,
 * historyRevisions, historyBytes and usedRevisions follow (8 each), and then uncommitted (8) unless
 * it is 0.
 *
 * @param level the feature level, from 1
 * @param history the history limits
 * @param usedRevisions if this cluster is created from another cluster's data, the highest revision
 *     that the other cluster may have used; otherwise 0. The state skips the revisions up to this
 *     one, and compacts its history
 * @param uncommitted the number of entries directly before this one that the other cluster may
 *     never have committed
 */
public record ReplicatedSettings(
    int level, HistoryLimits history, long usedRevisions, long uncommitted) {

  /** From this feature level on, the log sets the history limits. */
  public static final int LEVEL = 5;

  /**
   * From this feature level on, a new cluster skips revisions only up to the current time in
   * microseconds, provided that its clock is plausible. See {@link #lastSkipped}.
   */
  private static final int LEVEL_OF_CLOCK = 6;

  /** September 2020 in microseconds. A clock that shows an earlier time was never set. */
  private static final long EARLIEST_CLOCK = 1_600_000_000_000_000L;

  /** Revisions to skip when the clock is wrong: more than a cluster uses in hours. */
  static final long LEAST_GAP = 1_000_000_000;

  private static final int BYTES = 1 + 3 * Long.BYTES;
  private static final int NANOS_PER_REVISION = 1_000;

  /** Creates settings for a log whose preceding entries are all committed. */
  public ReplicatedSettings(int level, HistoryLimits history, long usedRevisions) {
    this(level, history, usedRevisions, 0);
  }

  /** Creates settings for an existing cluster, which skips no revisions. */
  public ReplicatedSettings(int level, HistoryLimits history) {
    this(level, history, 0);
  }

  /**
   * Returns the initial settings of a cluster that is created from another cluster's data.
   *
   * <p>The revisions that the other cluster used are unknown: its last writes may be on lost disks,
   * or may be newer than the backup. However, as long as a cluster uses fewer than a million
   * revisions per second, no revision exceeds the number of microseconds since 1970. The same bound
   * holds when yet another cluster is later created from the same data.
   *
   * @param wallNanos the current time in nanoseconds since 1970
   */
  public static ReplicatedSettings ofNewCluster(HistoryLimits history, long wallNanos) {
    return new ReplicatedSettings(
        KeyValueState.HIGHEST_FEATURE_LEVEL, history, usedRevisionsAt(wallNanos));
  }

  /**
   * Returns a copy of these settings for a log whose last {@code entries} entries may be
   * uncommitted.
   */
  public ReplicatedSettings after(long entries) {
    return new ReplicatedSettings(level, history, usedRevisions, entries);
  }

  static long usedRevisionsAt(long wallNanos) {
    return Math.max(1, wallNanos / NANOS_PER_REVISION);
  }

  /**
   * Returns the last revision that a new cluster skips.
   *
   * <p>Normally this is the current time in microseconds. From {@link #LEVEL_OF_CLOCK} on, the
   * fixed {@link #LEAST_GAP} is used only if the clock is wrong. The reason is that the data's
   * revision plus the gap can exceed the current time, and two restores of the same backup would
   * then begin at the same revision.
   *
   * @param revision the newest revision of the data that the cluster is created from
   */
  long lastSkipped(long revision) {
    boolean clockIsPlausible = usedRevisions > Math.max(revision, EARLIEST_CLOCK);
    return level() >= LEVEL_OF_CLOCK && clockIsPlausible
        ? usedRevisions
        : Math.max(usedRevisions, revision + LEAST_GAP);
  }

  /** Returns the payload of a feature level entry. */
  public byte[] encode() {
    if (level < LEVEL) {
      return new byte[] {(byte) level};
    }
    ByteBuffer out =
        ByteBuffer.allocate(uncommitted == 0 ? BYTES : BYTES + Long.BYTES)
            .put((byte) level)
            .putLong(history.historyRevisions())
            .putLong(history.historyBytes())
            .putLong(usedRevisions);
    return (uncommitted == 0 ? out : out.putLong(uncommitted)).array();
  }

  /** Decodes the payload of an entry. A payload with only a level gets the default limits. */
  static ReplicatedSettings decode(ByteBuffer payload) {
    ByteBuffer in = payload.slice();
    int level = Byte.toUnsignedInt(in.get());
    return in.remaining() < BYTES - 1
        ? new ReplicatedSettings(level, HistoryLimits.DEFAULTS)
        : new ReplicatedSettings(
            level,
            new HistoryLimits(in.getLong(), in.getLong()),
            in.getLong(),
            in.hasRemaining() ? in.getLong() : 0);
  }
}
