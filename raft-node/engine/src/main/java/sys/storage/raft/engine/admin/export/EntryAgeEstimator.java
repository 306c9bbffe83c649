package sys.storage.raft.engine.admin.export;

import java.util.Map;
import java.util.TreeMap;
import sys.storage.raft.core.log.Entry;

/**
 * Estimates how long ago the leader created an entry. Thread-safe.
 *
 * <p>Each entry is stamped with the log time, a clock that runs only while the cluster has a
 * leader. Within one term, log time and this member's monotonic clock therefore differ by a
 * constant offset. The offset is estimated from the entry that arrived with the least delay. The
 * remaining delay makes entries appear younger than they are, never older, so a restore to a given
 * time includes no write from after that time.
 */
final class EntryAgeEstimator {

  private static final int TERMS_KEPT = 1_000;

  /** The clocks of two machines may drift apart by one part in this number. */
  private static final double DRIFT = 10_000;

  private final TreeMap<Long, Offset> offsets = new TreeMap<>();

  /** Monotonic time minus log time, and when that difference was measured. */
  private record Offset(long millis, long measuredMillis) {}

  synchronized void arrived(Entry entry, long nowMillis) {
    long millis = nowMillis - entry.logTimeMillis();
    Offset best = offsets.get(entry.term());
    if (best == null || millis < best.millis + (nowMillis - best.measuredMillis) / DRIFT) {
      offsets.put(entry.term(), new Offset(millis, nowMillis));
      if (offsets.size() > TERMS_KEPT) {
        offsets.pollFirstEntry();
      }
    }
  }

  /**
   * Returns the estimated age of an entry. If its term has no offset because it ended before this
   * member started, the next known term's offset is used. That offset is larger, so the entry again
   * appears younger than it is.
   */
  synchronized long ageMillis(Entry entry, long nowMillis) {
    Map.Entry<Long, Offset> known = offsets.ceilingEntry(entry.term());
    return known == null
        ? 0
        : Math.max(0, nowMillis - known.getValue().millis - entry.logTimeMillis());
  }
}
