package sys.storage.raft.node.backup.member;

import java.util.Map;
import java.util.TreeMap;
import sys.storage.raft.core.log.Entry;

/**
 * Estimates how long ago the leader created an entry. Thread-safe.
 *
 * <p>Entries carry log time, which skips the time between two terms. Within a term, log time and
 * this member's monotonic clock differ by a constant. The entry that arrived fastest gives the best
 * estimate of that constant. The estimate errs toward too young, so a restore to a time includes no
 * later write.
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

  /** A term from before the member's start takes the offset of the next term, which is larger. */
  synchronized long ageMillis(Entry entry, long nowMillis) {
    Map.Entry<Long, Offset> known = offsets.ceilingEntry(entry.term());
    return known == null
        ? 0
        : Math.max(0, nowMillis - known.getValue().millis - entry.logTimeMillis());
  }
}
