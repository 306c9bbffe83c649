package sys.storage.raft.engine.state.keyspace.quota;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;

/**
 * A fixed set of quotas, with a counter for each. Their prefixes may be nested. One thread counts,
 * and any thread may read.
 */
public final class Quotas {
  public static final Quotas NONE = new Quotas(List.of(), _ -> Amount.ZERO);

  /** The counters of each prefix, and those of all prefixes around it. */
  private final NavigableMap<Key, List<Counter>> nested = new TreeMap<>();

  private final long hash;

  /** How much of one quota is used. */
  public static final class Counter {
    private final Quota quota;
    private final AtomicReference<Amount> used;

    private Counter(Quota quota, Amount used) {
      this.quota = quota;
      this.used = new AtomicReference<>(used);
    }

    public Quota quota() {
      return quota;
    }

    public Amount used() {
      return Objects.requireNonNull(used.get());
    }

    public QuotaStatus status() {
      Amount now = used();
      return new QuotaStatus(
          quota.prefixText(),
          now.keys(),
          quota.maxKeys(),
          now.bytes(),
          quota.maxBytes(),
          quota.user());
    }
  }

  private Quotas(List<Quota> sorted, Function<Key, Amount> usedBelow) {
    Hasher limits = Hashing.murmur3_128().newHasher();
    for (Quota quota : sorted) {
      var counters = new ArrayList<>(covering(quota.prefix()));
      counters.add(new Counter(quota, usedBelow.apply(quota.prefix())));
      nested.put(quota.prefix(), List.copyOf(counters));
      limits
          .putBytes(quota.prefix().bytes())
          .putLong(quota.maxKeys())
          .putLong(quota.maxBytes())
          .putUnencodedChars(quota.user());
    }
    hash = sorted.isEmpty() ? 0 : limits.hash().asLong();
  }

  /** Returns another set of quotas, sorted by prefix. Only new prefixes are measured. */
  public Quotas replacedBy(List<Quota> sorted, Function<KeyRange, Amount> measure) {
    return new Quotas(
        sorted,
        prefix -> {
          List<Counter> known = nested.get(prefix);
          return known == null
              ? measure.apply(KeyRange.withPrefix(prefix))
              : known.getLast().used();
        });
  }

  /** Returns the counters that a key counts toward, from the shortest prefix to the longest. */
  public List<Counter> covering(Key key) {
    // Whatever sorts between a prefix and one of its keys has that prefix too.
    Map.Entry<Key, List<Counter>> before = nested.floorEntry(key);
    List<Counter> counters = before == null ? List.of() : before.getValue();
    while (!counters.isEmpty() && !key.startsWith(counters.getLast().quota.prefix().bytes())) {
      counters = counters.subList(0, counters.size() - 1);
    }
    return counters;
  }

  /** Notes that a key has changed its size. An absent key has the size 0. */
  public void count(Key key, int bytesBefore, int bytesAfter) {
    if (bytesBefore != bytesAfter && !isEmpty()) {
      for (Counter counter : covering(key)) {
        counter.used.setRelease(counter.used().plus(Amount.ofChange(bytesBefore, bytesAfter)));
      }
    }
  }

  public boolean isEmpty() {
    return nested.isEmpty();
  }

  public Stream<Counter> counters() {
    return nested.values().stream().map(List::getLast);
  }

  public List<Quota> limits() {
    return counters().map(Counter::quota).toList();
  }

  /** The hash is 0 without quotas, so that the state's hash equals that of earlier releases. */
  public long hash() {
    return hash;
  }
}
