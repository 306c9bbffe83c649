package sys.storage.raft.engine.resources.fairness;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts what each holder has of one limit, and decides who may take more. Thread-safe.
 *
 * <p>The less is free, the less a holder may have and still take more. The largest holder is
 * therefore refused first, and one that is alone gets nine tenths. The bound falls with the square
 * of what is free, so that the room for newcomers shrinks only slowly with each further leak: the
 * second leak leaves 2.6 % free, and the tenth still 0.1 %. The last hundredth is for root.
 *
 * <p>Members apply this rule when they execute the log, so changing it needs a new feature level.
 */
public final class Ledger {

  /** Lets a holder of 90 % take more while 9 % are free besides root's part. */
  private static final double STEEPNESS = 112;

  private static final int ONE_FOR_ROOT_IN = 100;

  private final Map<Holder, Count> counts = new HashMap<>();
  private long total;

  private static final class Count {
    private long amount;
  }

  /** Returns whether a holder may take more of a limit. */
  public synchronized boolean admits(long limit, Holder holder, long more) {
    if (holder.equals(Holder.NOBODY)) {
      return total + more <= limit;
    }
    long free = limit - total - (holder.root() ? 0 : Math.ceilDiv(limit, ONE_FOR_ROOT_IN));
    return more <= free && (double) heldBy(holder) * limit <= STEEPNESS * free * free;
  }

  /** Counts the amount if the ledger {@link #admits} it. */
  public synchronized boolean tryAdd(long limit, Holder holder, long more) {
    boolean admitted = admits(limit, holder, more);
    if (admitted) {
      add(holder, more);
    }
    return admitted;
  }

  /** Counts an amount whatever the limit. A negative amount is given back. */
  public synchronized void add(Holder holder, long amount) {
    Count count = counts.computeIfAbsent(holder, _ -> new Count());
    count.amount += amount;
    total += amount;
    if (count.amount == 0) {
      counts.remove(holder);
    }
  }

  public synchronized long heldBy(Holder holder) {
    Count count = counts.get(holder);
    return count == null ? 0 : count.amount;
  }

  public synchronized long total() {
    return total;
  }

  /** Returns a copy of all counts. */
  public synchronized Map<Holder, Long> byHolder() {
    var copy = new HashMap<Holder, Long>();
    counts.forEach((holder, count) -> copy.put(holder, count.amount));
    return copy;
  }
}
