package sys.storage.raft.engine.state.execution.session;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Ledger;

/**
 * Counts, by holder, the sessions that are too recent to be evicted. Only they compete for room in
 * a {@link SessionTable}. The counts follow from the sessions and {@link #firstSecond}, so a member
 * that loads a snapshot arrives at the same ones. Thread-safe.
 */
public final class RecentSessions {

  private static final long MILLIS_PER_SECOND = 1_000;

  /** The sessions by the second of their last use. */
  private final NavigableMap<Long, Ledger> bySecond = new TreeMap<>();

  private Ledger holders = new Ledger();
  private long firstSecond;

  /** Returns the counts, which the caller must not change. */
  public synchronized Ledger holders() {
    return holders;
  }

  /**
   * Returns the earliest second of log time whose sessions count. Only a command with a session
   * advances it, so the counts are out of date once it has stood still for a while.
   */
  public synchronized long firstSecond() {
    return firstSecond;
  }

  synchronized void restartAt(long second) {
    bySecond.clear();
    holders = new Ledger();
    firstSecond = second;
  }

  synchronized void forgetBefore(long logTimeMillis) {
    firstSecond = Math.max(firstSecond, Math.floorDiv(logTimeMillis, MILLIS_PER_SECOND));
    while (!bySecond.isEmpty() && bySecond.firstKey() < firstSecond) {
      Map<Holder, Long> counts = bySecond.pollFirstEntry().getValue().byHolder();
      counts.forEach((holder, count) -> holders.add(holder, -count));
    }
  }

  /** Adds a session with 1, or removes it with -1. Its time of use must not change in between. */
  synchronized void count(Session session, int change) {
    long second = Math.floorDiv(session.usedMillis(), MILLIS_PER_SECOND);
    if (second >= firstSecond) {
      bySecond.computeIfAbsent(second, _ -> new Ledger()).add(session.holder(), change);
      holders.add(session.holder(), change);
    }
  }
}
