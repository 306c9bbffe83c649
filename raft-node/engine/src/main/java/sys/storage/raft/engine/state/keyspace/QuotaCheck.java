package sys.storage.raft.engine.state.keyspace;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.quota.Amount;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;

/**
 * Judges the net effect of one command on the quotas, before the command changes anything. A
 * transaction may therefore make room for its own puts, in any order.
 */
public final class QuotaCheck {
  private final Keyspace keyspace;

  /** The size that each changed key will have, or 0 if it will be gone. */
  private final NavigableMap<Key, Integer> sizes = new TreeMap<>();

  private final List<KeyRange> deletions = new ArrayList<>();

  private final Map<Quotas.Counter, Growth> growths = new LinkedHashMap<>();

  /**
   * The deleted ranges whose keys have been subtracted. A set of those keys could fill the heap.
   */
  private final List<KeyRange> subtracted = new ArrayList<>();

  private record Growth(Amount amount, boolean createsKey) {
    private Growth plus(Growth other) {
      return new Growth(amount.plus(other.amount), createsKey || other.createsKey);
    }
  }

  public QuotaCheck(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  public void put(Key key, int valueBytes) {
    sizes.put(key, key.bytes().length + valueBytes);
  }

  /** Adds a put that keeps the value. If the command has deleted the key, that value is empty. */
  public void touch(Key key) {
    if (deletions.stream().anyMatch(range -> range.contains(key))) {
      put(key, 0);
    }
  }

  public void delete(KeyRange range) {
    deletions.add(range);
    Iterator<Key> written =
        range.from().map(from -> sizes.tailMap(from, true)).orElse(sizes).keySet().iterator();
    while (written.hasNext() && range.endsBehind(written.next())) {
      written.remove();
    }
  }

  /**
   * Returns why the command must be refused, if it must. Call this once, after adding its
   * operations.
   */
  public Optional<String> refusal() {
    for (Map.Entry<Key, Integer> size : sizes.entrySet()) {
      count(size.getKey(), size.getValue());
    }
    Optional<String> refusal = firstExcess();
    if (refusal.isEmpty() || deletions.isEmpty()) {
      return refusal;
    }
    // A deletion can only help, so its keys are read only if the puts alone do not fit.
    deletions.forEach(this::addDeleted);
    return firstExcess();
  }

  private void addDeleted(KeyRange range) {
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice =
          keyspace.scan(range, after, keyspace.revision(), Integer.MAX_VALUE, Values.UNNEEDED);
      for (KeyValue item : slice.items()) {
        Key key = item.key();
        if (!sizes.containsKey(key) && !Iterables.any(subtracted, it -> it.contains(key))) {
          count(key, 0);
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent());
    subtracted.add(range);
  }

  private void count(Key key, int newSize) {
    for (Quotas.Counter counter : keyspace.quotas().covering(key)) {
      Amount change = Amount.ofChange(keyspace.bytesOf(key), newSize);
      growths.merge(counter, new Growth(change, change.keys() > 0), Growth::plus);
    }
  }

  private Optional<String> firstExcess() {
    for (Map.Entry<Quotas.Counter, Growth> entry : growths.entrySet()) {
      Quotas.Counter counter = entry.getKey();
      Growth growth = entry.getValue();
      if (!counter.quota().admits(counter.used(), growth.amount, growth.createsKey)) {
        return Optional.of(explain(counter.quota(), counter.used().plus(growth.amount)));
      }
    }
    return Optional.empty();
  }

  private static String explain(Quota quota, Amount after) {
    return "the prefix '%s' would exceed its quota, with %s keys and %s bytes: delete keys there, or have the quota raised"
        .formatted(
            quota.prefixText(),
            outOf(after.keys(), quota.maxKeys()),
            outOf(after.bytes(), quota.maxBytes()));
  }

  private static String outOf(long used, long limit) {
    return limit == 0 ? Long.toString(used) : used + " of " + limit;
  }
}
