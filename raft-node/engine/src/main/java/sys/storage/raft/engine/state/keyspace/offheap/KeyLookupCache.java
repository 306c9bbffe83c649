package sys.storage.raft.engine.state.keyspace.offheap;

import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the record numbers of recently looked-up keys. Hot keys are found without a search of
 * the tree.
 *
 * <p>Any number of threads may look up and add concurrently, provided that no thread removes.
 */
final class KeyLookupCache {

  private static final int PLACES = 1 << 14;

  /** Longer keys are not cached, because they would use too much of a small heap. */
  private static final int MOST_KEY_BYTES = 64;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Found(byte[] key, int number) {}

  /** A direct-mapped table: a new key evicts the key that is in its slot. */
  private final @Nullable Found[] places = new Found[PLACES];

  OptionalInt get(byte[] key) {
    Found found = places[place(key)];
    return found != null && Arrays.equals(found.key(), key)
        ? OptionalInt.of(found.number())
        : OptionalInt.empty();
  }

  void add(byte[] key, int number) {
    if (key.length <= MOST_KEY_BYTES) {
      places[place(key)] = new Found(key, number);
    }
  }

  void remove(byte[] key) {
    if (get(key).isPresent()) {
      places[place(key)] = null;
    }
  }

  private static int place(byte[] key) {
    int hash = Arrays.hashCode(key);
    return (hash ^ hash >>> 16) & PLACES - 1;
  }
}
