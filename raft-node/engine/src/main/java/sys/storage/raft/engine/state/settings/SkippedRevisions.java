package sys.storage.raft.engine.state.settings;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.command.Formerly;

/**
 * Decides how many revisions a cluster skips when it is created from another cluster's data (rule
 * 22 in docs/internals/protocol.md).
 *
 * <p>The other cluster's last revision is unknown: its last writes may be on lost disks, or newer
 * than the backup. The new cluster therefore derives its first revision from a clock that runs
 * faster than any cluster uses revisions. The same bound holds when yet another cluster is later
 * created from the same data.
 */
public final class SkippedRevisions {

  /** The first revision with 15 digits. Lua's JSON encoder rounds numbers from here on. */
  public static final long FIRST_LONG = 100_000_000_000_000L;

  /** Revisions to skip when the clock is wrong: more than a cluster uses in hours. */
  static final long LEAST_GAP = 1_000_000_000;

  /** September 2020 in microseconds. A clock that shows an earlier time was never set. */
  private static final long EARLIEST_MICROS = 1_600_000_000_000_000L;

  /** The short clock starts on 1 January 2026. */
  private static final long SHORT_CLOCK_START_MICROS = 1_767_225_600_000_000L;

  /** This allows 62,500 revisions per second, and reaches {@link #FIRST_LONG} in 2076. */
  private static final long MICROS_PER_SHORT_REVISION = 16;

  private SkippedRevisions() {}

  /**
   * Returns the last revision that a new cluster skips.
   *
   * <p>{@link #LEAST_GAP} is used only if the clock is wrong. The data's revision plus the gap can
   * be ahead of the clock, and two restores of one backup would then begin at the same revision.
   *
   * @param micros the current time in microseconds since 1970
   * @param revision the newest revision of the data
   */
  static long last(int featureLevel, long micros, long revision) {
    boolean isShort = !Formerly.LONG_REVISIONS.holdsAt(featureLevel) && revision < FIRST_LONG;
    long clock = isShort ? (micros - SHORT_CLOCK_START_MICROS) / MICROS_PER_SHORT_REVISION : micros;
    boolean isPlausible = micros > EARLIEST_MICROS && clock > revision;
    return !Formerly.FIXED_REVISION_GAP.holdsAt(featureLevel) && isPlausible
        ? clock
        : Math.max(clock, revision + LEAST_GAP);
  }

  /** Returns a revision beyond all that a cluster with this revision can have made until a time. */
  public static long lastUsedUntil(Instant time, long revision) {
    return last(FeatureLevel.HIGHEST, ChronoUnit.MICROS.between(Instant.EPOCH, time), revision);
  }

  /**
   * Whether a revision evidently belongs to a cluster that an earlier release created, although
   * this cluster has short revisions. This cluster will never reach such a revision.
   */
  public static boolean isOfAnotherCluster(long revision, long newest) {
    return newest < FIRST_LONG && revision > EARLIEST_MICROS && revision < 100 * FIRST_LONG;
  }
}
