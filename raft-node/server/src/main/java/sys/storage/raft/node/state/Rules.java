package sys.storage.raft.node.state;

import java.nio.ByteBuffer;

/**
 * What an entry of the log says all members go by from there on. No setting of a process may decide
 * what an entry does: two members would execute it differently, and never agree again. So the
 * leader writes its own settings into the log.
 *
 * <p>The binary form is the level (1); from {@link #LEVEL} on also historyRevisions, historyBytes
 * and usedRevisions (8 each); then uncommitted (8), unless it is 0.
 *
 * @param level the feature level, from 1
 * @param history how much of it is kept
 * @param usedRevisions up to here another cluster may have given out revisions for other contents:
 *     the state goes on after them, with its past compacted; 0 when there is no such cluster
 * @param uncommitted how many of the preceding entries that other cluster may never have committed
 */
public record Rules(int level, StateOptions history, long usedRevisions, long uncommitted) {

  /** From this feature level on the log says how much history is kept. */
  public static final int LEVEL = 5;

  /** From this feature level on, the revisions of a new cluster do not run ahead of the clock. */
  private static final int LEVEL_OF_CLOCK = 6;

  /** September 2020 in microseconds. A clock that shows an earlier time was never set. */
  private static final long EARLIEST_CLOCK = 1_600_000_000_000_000L;

  /** Revisions to skip when the clock is wrong: more than a cluster uses in hours. */
  static final long LEAST_GAP = 1_000_000_000;

  private static final int BYTES = 1 + 3 * Long.BYTES;
  private static final int NANOS_PER_REVISION = 1_000;

  /** Rules that follow committed entries only. */
  public Rules(int level, StateOptions history, long usedRevisions) {
    this(level, history, usedRevisions, 0);
  }

  /** Rules that hold for a cluster that goes on. */
  public Rules(int level, StateOptions history) {
    this(level, history, 0);
  }

  /**
   * The rules with which a cluster begins that has the data of another one. The revisions that the
   * other one has given out are unknown: its last writes may be on lost disks, or came after a
   * backup. But none is greater than the microseconds since 1970 while a cluster makes fewer than a
   * million revisions a second; and so it is for the next cluster that is made of the same data.
   *
   * @param wallNanos since 1970
   */
  public static Rules ofNewCluster(StateOptions history, long wallNanos) {
    return new Rules(KeyValueState.HIGHEST_FEATURE_LEVEL, history, usedRevisionsAt(wallNanos));
  }

  /** Returns these rules for a log that ends with entries which may be uncommitted. */
  public Rules after(long entries) {
    return new Rules(level, history, usedRevisions, entries);
  }

  static long usedRevisionsAt(long wallNanos) {
    return Math.max(1, wallNanos / NANOS_PER_REVISION);
  }

  /**
   * Returns the last revision that a new cluster skips.
   *
   * <p>A fixed gap is only for a wrong clock. With a gap that reaches beyond the clock, two
   * restores of one backup would begin at the same revision.
   *
   * @param revision of the data that the cluster is created from
   */
  long lastSkipped(long revision) {
    boolean clockIsPlausible = usedRevisions > Math.max(revision, EARLIEST_CLOCK);
    return level() >= LEVEL_OF_CLOCK && clockIsPlausible
        ? usedRevisions
        : Math.max(usedRevisions, revision + LEAST_GAP);
  }

  /** The payload of an entry. */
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

  /** Reads the payload of an entry; one that has a level alone leaves the defaults. */
  static Rules decode(ByteBuffer payload) {
    ByteBuffer in = payload.slice();
    int level = Byte.toUnsignedInt(in.get());
    return in.remaining() < BYTES - 1
        ? new Rules(level, StateOptions.DEFAULTS)
        : new Rules(
            level,
            new StateOptions(in.getLong(), in.getLong()),
            in.getLong(),
            in.hasRemaining() ? in.getLong() : 0);
  }
}
