package sys.storage.raft.engine.state.keyspace.offheap;

import com.google.common.collect.Iterators;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A sorted map from keys to record numbers.
 *
 * <p>Deleted keys leave unused memory behind in the tree. When that memory outweighs the live keys,
 * the index builds a new tree. Each change then moves a few keys to the new tree, in key order, so
 * that no change takes long.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
public final class KeyIndex implements AutoCloseable {

  /**
   * The tree is rebuilt when its memory exceeds this multiple of {@link #liveBytes}. For
   * comparison, a freshly built tree takes less than twice that size.
   */
  private static final int MOST_MEMORY_PER_KEY_BYTE = 3;

  /** Added to the rebuild threshold, so that a small tree is never rebuilt. */
  private static final long SMALL_TREE_BYTES = 1 << 20;

  private static final int MOVED_PER_CHANGE = 8;

  /** The overhead per key, for its record number and its length. */
  private static final int ENTRY_BYTES = 8;

  private KeyTree tree;

  /** The old tree during a rebuild. It holds all keys greater than {@link #moved}. */
  private Optional<KeyTree> former = Optional.empty();

  /** The last key that was moved to the new tree. Initially empty, and so less than any key. */
  private byte[] moved = new byte[0];

  private final KeyLookupCache recent = new KeyLookupCache();

  /** The minimum memory that the live keys need. */
  private long liveBytes;

  public KeyIndex(KeyTree tree, long keys, long keyBytes) {
    this.tree = tree;
    this.liveBytes = keyBytes + keys * ENTRY_BYTES;
  }

  public long memoryBytes() {
    return tree.memoryBytes() + former.map(KeyTree::memoryBytes).orElse(0L);
  }

  public OptionalInt get(byte[] key) {
    OptionalInt known = recent.get(key);
    if (known.isPresent()) {
      return known;
    }
    OptionalInt found = treeOf(key).get(key);
    found.ifPresent(number -> recent.add(key, number));
    return found;
  }

  /** Adds a key, which must not be in the index yet. */
  public void add(byte[] key, int number) {
    treeOf(key).put(key, number);
    liveBytes += key.length + ENTRY_BYTES;
    renew();
  }

  public OptionalInt remove(byte[] key) {
    recent.remove(key);
    OptionalInt removed = treeOf(key).remove(key);
    if (removed.isPresent()) {
      liveBytes -= key.length + ENTRY_BYTES;
      renew();
    }
    return removed;
  }

  private KeyTree treeOf(byte[] key) {
    return former.isPresent() && isToBeMoved(key) ? former.get() : tree;
  }

  private boolean isToBeMoved(byte[] key) {
    return Arrays.compareUnsigned(key, moved) > 0;
  }

  /** Iterates in key order, starting at a key. The iterator is valid until the next change. */
  public Iterator<Map.Entry<byte[], Integer>> from(byte[] key, boolean inclusive) {
    if (former.isEmpty()) {
      return tree.from(key, inclusive);
    }
    return isToBeMoved(key)
        ? former.get().from(key, inclusive)
        : Iterators.concat(tree.from(key, inclusive), former.get().from(moved, false));
  }

  private void renew() {
    if (former.isPresent()) {
      move(former.get());
    } else if (tree.memoryBytes() > MOST_MEMORY_PER_KEY_BYTE * liveBytes + SMALL_TREE_BYTES) {
      former = Optional.of(tree);
      moved = new byte[0];
      tree = new KeyTree();
    }
  }

  private void move(KeyTree from) {
    Iterator<Map.Entry<byte[], Integer>> rest = from.from(moved, false);
    List<Map.Entry<byte[], Integer>> some = new ArrayList<>(MOVED_PER_CHANGE);
    while (some.size() < MOVED_PER_CHANGE && rest.hasNext()) {
      some.add(rest.next());
    }
    for (Map.Entry<byte[], Integer> entry : some) {
      tree.put(entry.getKey(), entry.getValue());
      from.remove(entry.getKey()); // Otherwise the keys would be in memory twice.
      moved = entry.getKey();
    }
    if (some.size() < MOVED_PER_CHANGE) {
      former = Optional.empty();
      from.close();
    }
  }

  @Override
  public void close() {
    tree.close();
    former.ifPresent(KeyTree::close);
  }
}
