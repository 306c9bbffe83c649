package sys.storage.harness.bench;

import java.util.function.ToDoubleFunction;

/**
 * A member's snapshot cycle, from which the cycle under the steady load is derived. Bulk writes
 * bring the snapshot about. The steady load runs from then on.
 *
 * <p>The figure is derived because a cycle takes about an hour under the steady load. The seconds
 * after the snapshot give the rate of disk writes between snapshots. They also give the cycle's
 * duration: the time to write the same amount of log, or for {@code raft_snapshot_due_ratio} to
 * reach 1 if that is shorter. The figure is the writes during the snapshot, plus that rate for the
 * rest of the cycle, divided by the duration. The log's growth counts once more, because each
 * segment is first filled with zeros. The bulk writes also fill the history, so the snapshot is
 * larger than under the steady load alone.
 *
 * @param due the last reading before the snapshot
 * @param saved the first reading after the snapshot
 * @param later a reading some seconds after that
 */
record SnapshotCycle(Reading due, Reading saved, Reading later) {

  /**
   * A member's counters at one moment.
   *
   * @param logBytes the size of the log after the newest snapshot
   * @param dueRatio the member starts a snapshot when this value reaches 1
   */
  record Reading(
      double seconds,
      double writtenBytes,
      double logBytes,
      double dueRatio,
      long snapshotIndex,
      boolean saving) {

    private static final double ALMOST_DUE = 0.97;

    /** A ratio of 1 belongs to a snapshot that has begun, or has only just ended. */
    boolean isAlmostDue() {
      return !saving && dueRatio >= ALMOST_DUE && dueRatio < 1;
    }

    boolean hasBegunSnapshotSince(Reading earlier) {
      return saving || snapshotIndex != earlier.snapshotIndex;
    }
  }

  double snapshotSeconds() {
    return saved.seconds - due.seconds;
  }

  double snapshotBytes() {
    return saved.writtenBytes - due.writtenBytes;
  }

  double quietBytesPerSecond() {
    return growthPerSecond(Reading::writtenBytes);
  }

  /**
   * Returns how long the steady load takes to write the log of this cycle. Single puts may reach
   * another of the member's limits earlier, which shows in the due ratio and shortens the cycle.
   */
  double seconds() {
    return 1
        / Math.max(
            growthPerSecond(Reading::logBytes) / due.logBytes, growthPerSecond(Reading::dueRatio));
  }

  /** A member also zero-fills each byte of its log, in bursts that short readings miss. */
  double bytesPerSecond() {
    return (snapshotBytes() + quietBytesPerSecond() * (seconds() - snapshotSeconds())) / seconds()
        + growthPerSecond(Reading::logBytes);
  }

  private double growthPerSecond(ToDoubleFunction<Reading> counter) {
    return (counter.applyAsDouble(later) - counter.applyAsDouble(saved))
        / (later.seconds - saved.seconds);
  }
}
