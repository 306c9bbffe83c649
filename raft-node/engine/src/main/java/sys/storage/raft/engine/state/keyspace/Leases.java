package sys.storage.raft.engine.state.keyspace;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.keyspace.offheap.KeyIndex;
import sys.storage.raft.engine.state.keyspace.offheap.KeyTree;

/**
 * The granted leases, and the keys that are attached to them. Only the leader knows the remaining
 * time of a lease.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes. {@link
 * #secondsOf} may also be called during a write.
 */
public final class Leases implements AutoCloseable {

  /** The lease id that means "no lease". */
  public static final long NONE = 0;

  private static final int NO_NUMBER = 0;

  /** The leader reads the journal four times a second, so this allows 65,000 changes a second. */
  private static final int JOURNAL_CAPACITY = 16_384;

  private final LeaseJournal journal = new LeaseJournal(JOURNAL_CAPACITY);

  private final SortedMap<Long, Lease> granted = new ConcurrentSkipListMap<>();
  private final Ledger holders = new Ledger();

  /** The attached keys, each prefixed with its lease id. Created when the first key is attached. */
  private Optional<KeyIndex> keys = Optional.empty();

  private final LeaseSilence silence = new LeaseSilence();
  private long sum;

  /** A lease's granted TTL, and who was granted it. */
  public record Lease(long seconds, Holder holder) {

    /** Creates a lease from an etcd, or from before the feature level of holders. */
    public Lease(long seconds) {
      this(seconds, Holder.NOBODY);
    }
  }

  long memoryBytes() {
    return keys.map(KeyIndex::memoryBytes).orElse(0L);
  }

  /** Returns a hash of the ids, TTLs and holders of all leases. */
  long hash() {
    return sum;
  }

  public int count() {
    return granted.size();
  }

  public boolean has(long id) {
    return granted.containsKey(id);
  }

  public OptionalLong secondsOf(long id) {
    Lease lease = granted.get(id);
    return lease == null ? OptionalLong.empty() : OptionalLong.of(lease.seconds());
  }

  /** Returns a copy of the granted TTLs in seconds, by lease id. */
  public SortedMap<Long, Long> granted() {
    return new TreeMap<>(Maps.transformValues(granted, Lease::seconds));
  }

  /** Returns a copy of the leases, by id. */
  public SortedMap<Long, Lease> all() {
    return new TreeMap<>(granted);
  }

  /** The hash leaves this out, because a standby does not follow all of its changes. */
  public LeaseSilence silence() {
    return silence;
  }

  /** Returns the number of leases by holder. It may be read during a write. */
  public Ledger holders() {
    return holders;
  }

  /** Returns the ids without copying them. The stream may be used during a write. */
  public LongStream ids() {
    return granted.keySet().stream().mapToLong(Long::longValue);
  }

  public LeaseJournal.Changes changesSince(LeaseJournal.Position position) {
    return journal.since(position);
  }

  public void grant(long id, long seconds) {
    grant(id, new Lease(seconds));
  }

  /** Adds a lease whose id is not in use. */
  public void grant(long id, Lease lease) {
    granted.put(id, lease);
    holders.add(lease.holder(), 1);
    sum += hash(id, lease);
    journal.add(id);
  }

  /**
   * Grants each lease that has keys but does not exist, for one second, so that its keys expire.
   */
  public void grantMissing() {
    if (keys.isEmpty()) {
      return;
    }
    // The index orders the ids as unsigned numbers, so the id after the last one is NONE.
    long id = NONE;
    while (++id != NONE) {
      Iterator<Map.Entry<byte[], Integer>> entries = keys.get().from(entry(id, new byte[0]), true);
      if (!entries.hasNext()) {
        return;
      }
      id = ByteBuffer.wrap(entries.next().getKey()).getLong();
      if (!has(id)) {
        grant(id, 1);
      }
    }
  }

  /** Removes a lease. Only in the copy of an etcd may the lease still have keys. */
  public void revoke(long id) {
    Lease lease = granted.remove(id);
    if (lease != null) {
      holders.add(lease.holder(), -1);
      sum -= hash(id, lease);
      silence.remove(id);
      journal.add(id);
    }
  }

  /** Removes those leases of a holder that have no keys. */
  public void revokeUnused(Holder holder) {
    if (holders.heldBy(holder) > 0) {
      granted.forEach((id, lease) -> {
        if (lease.holder().equals(holder) && keysOf(id, 1).isEmpty()) {
          revoke(id);
        }
      });
    }
  }

  /** A lease without a holder has the hash that earlier releases compute. */
  private static long hash(long id, Lease lease) {
    return ContentHash.mix((id ^ ContentHash.mix(lease.seconds())) + lease.holder().stableHash());
  }

  public void attach(long id, Key key) {
    if (id != NONE) {
      if (keys.isEmpty()) {
        keys = Optional.of(new KeyIndex(new KeyTree(), 0, 0));
      }
      keys.get().add(entry(id, key.bytes()), NO_NUMBER);
    }
  }

  void detach(long id, Key key) {
    if (id != NONE) {
      var _ = keys.orElseThrow().remove(entry(id, key.bytes()));
    }
  }

  /** Returns the first {@code limit} keys of a lease, in key order. */
  public List<Key> keysOf(long id, int limit) {
    return keysOf(id, Optional.empty(), limit);
  }

  /** Returns the {@code limit} keys of a lease that follow {@code after}, in key order. */
  public List<Key> keysOf(long id, Optional<Key> after, int limit) {
    var found = new ArrayList<Key>();
    if (keys.isEmpty()) {
      return found;
    }
    byte[] start = entry(id, after.map(Key::bytes).orElse(new byte[0]));
    Iterator<Map.Entry<byte[], Integer>> entries = keys.get().from(start, false);
    while (entries.hasNext() && found.size() < limit) {
      byte[] entry = entries.next().getKey();
      if (!Arrays.equals(entry, 0, Long.BYTES, start, 0, Long.BYTES)) {
        break;
      }
      found.add(Key.of(Arrays.copyOfRange(entry, Long.BYTES, entry.length)));
    }
    return found;
  }

  /** Returns the first key of a lease that is greater than or equal to {@code from}. */
  public Optional<ByteString> firstKey(long id, ByteString from) {
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    Iterator<Map.Entry<byte[], Integer>> entries =
        keys.get().from(entry(id, from.toByteArray()), true);
    if (!entries.hasNext()) {
      return Optional.empty();
    }
    byte[] first = entries.next().getKey();
    return ByteBuffer.wrap(first).getLong() == id
        ? Optional.of(ByteString.copyFrom(first, Long.BYTES, first.length - Long.BYTES))
        : Optional.empty();
  }

  private static byte[] entry(long id, byte[] key) {
    return ByteBuffer.allocate(Long.BYTES + key.length).putLong(id).put(key).array();
  }

  @Override
  public void close() {
    keys.ifPresent(KeyIndex::close);
  }
}
