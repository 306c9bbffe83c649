package sys.storage.raft.engine.member;

import java.util.random.RandomGenerator;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * Decides when a snapshot is worth its cost. A small store follows the snapshot interval. A larger
 * store waits until the log has reached a share of the data, so that its disk writes follow the
 * clients' writes. Limits on entries and execution time bound the replay. Not thread-safe.
 *
 * <p>Measure disk writes with the counters of the device. After a restart, {@code write_bytes} in
 * {@code /proc/PID/io} can overstate them many times, until the current log segment is full.
 */
final class SnapshotPolicy {
  private static final long GIB = 1 << 30;
  private static final long SMALL_STORE_BYTES = 32 << 20;

  /** The share of the data that must be written or deleted between two snapshots. */
  private static final double CHANGED_SHARE = 0.5;

  /** The share of the data that may be new. It loads three times as fast from a snapshot. */
  private static final double NEW_SHARE = 1.0 / 3;

  /** Bounds the replay of cheap entries, and the heap that the log's index takes. */
  private static final double MAX_ENTRIES = 2_000_000;

  /** Bounds the replay of expensive entries. Stores below 1 GiB get the time of 1 GiB. */
  private static final double REPLAY_NANOS_PER_GIB = 10e9;

  /**
   * In each cycle, a member lowers its limits to a random share between this and 1. All members
   * have the same log, and would otherwise save at the same moment.
   */
  private static final double EARLIEST = 0.8;

  private static final int PACED_SECONDS = 30;
  private static final int MIN_MEBIBYTES_PER_SECOND = 32;

  /**
   * A measurement of the member.
   *
   * @param memoryBytes includes the retained history. While that grows, an overwrite adds data, and
   *     a snapshot would be no smaller than the log that it replaces
   * @param neededBytes the memory without the retained history
   * @param logBytes the size of the applied entries after the newest snapshot
   * @param replayNanos see {@link ReplayClock#nanos}
   * @param volumeRatio see {@link DiskSpaceMonitor#logRatio}
   */
  record Sample(
      long snapshotIndex,
      long snapshotBytes,
      long appliedIndex,
      long memoryBytes,
      long neededBytes,
      long logBytes,
      long replayNanos,
      double volumeRatio) {
    private long dataBytes() {
      return Math.max(snapshotBytes, memoryBytes);
    }

    private long addedBytes() {
      return Math.max(0, memoryBytes - snapshotBytes);
    }

    private boolean isSmall() {
      return dataBytes() <= SMALL_STORE_BYTES;
    }

    /** The write rate for a snapshot that no request waits for. */
    int mebibytesPerSecond() {
      return isSmall()
          ? TransferThrottle.UNLIMITED
          : Math.max(MIN_MEBIBYTES_PER_SECOND, (int) (dataBytes() >> 20) / PACED_SECONDS);
    }
  }

  private final long earlyLogBytes;
  private final RandomGenerator random;

  private long cycleIndex = -1;
  private long savedReplayNanos;
  private long peakMemoryBytes;
  private long savedNeededBytes;
  private double limitShare = 1;

  /**
   * @param earlyLogBytes see {@link MemberOptions#snapshotLogBytes}
   */
  SnapshotPolicy(long earlyLogBytes, RandomGenerator random) {
    this.earlyLogBytes = earlyLogBytes;
    this.random = random;
  }

  /**
   * Returns how close the nearest limit is. A snapshot is due above 1.
   *
   * @param intervals the time since the last snapshot began, in snapshot intervals
   */
  double dueRatio(Sample now, double intervals) {
    if (now.snapshotIndex != cycleIndex || now.appliedIndex < cycleIndex) {
      beginCycle(now.snapshotIndex, now); // The member has started, or installs a snapshot.
    }
    peakMemoryBytes = Math.max(peakMemoryBytes, now.memoryBytes);
    double scheduled = Math.max(intervals, (double) now.logBytes / earlyLogBytes);
    double needed = Math.max(now.volumeRatio, replayRatio(now));
    return now.isSmall()
        ? Math.max(scheduled, needed)
        : Math.max(Math.min(scheduled, changedRatio(now) / limitShare), needed / limitShare);
  }

  /** Counts from a snapshot that holds the state as it was at the time of the sample. */
  void beginCycle(long snapshotIndex, Sample captured) {
    cycleIndex = snapshotIndex;
    savedReplayNanos = captured.replayNanos;
    peakMemoryBytes = captured.memoryBytes;
    savedNeededBytes = captured.neededBytes;
    limitShare = random.nextDouble(EARLIEST, 1);
  }

  /**
   * Log that has only added history does not count, because a snapshot would hold the same bytes
   * again. Deletions add little to the log, but a restart would load all the data that they
   * removed.
   */
  private double changedRatio(Sample now) {
    double written = (double) (now.logBytes - now.addedBytes()) / now.dataBytes();
    double deleted =
        (double) (peakMemoryBytes - now.memoryBytes) / Math.max(peakMemoryBytes, SMALL_STORE_BYTES);
    double grown = (double) (now.neededBytes - savedNeededBytes) / now.dataBytes();
    return Math.max(Math.max(written, deleted) / CHANGED_SHARE, grown / NEW_SHARE);
  }

  /** Added data extends the time limit, because a restart would also load it from a snapshot. */
  private double replayRatio(Sample now) {
    double limitNanos =
        REPLAY_NANOS_PER_GIB * (Math.max(GIB, now.dataBytes()) + now.addedBytes()) / GIB;
    return Math.max(
        (now.appliedIndex - now.snapshotIndex) / MAX_ENTRIES,
        (now.replayNanos - savedReplayNanos) / limitNanos);
  }
}
