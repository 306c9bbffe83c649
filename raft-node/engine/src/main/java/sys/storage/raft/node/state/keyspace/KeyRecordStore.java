package sys.storage.raft.node.state.keyspace;

import com.google.common.collect.Iterators;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.offheap.KeyIndex;
import sys.storage.raft.node.state.offheap.KeyTree;
import sys.storage.raft.node.state.offheap.OffHeapBlockStore;

/**
 * The records of all keys, sorted by key and stored off-heap.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
public final class KeyRecordStore implements AutoCloseable {

  private static final int SEGMENT_BYTES = 1 << 20;
  private static final byte[] BEFORE_ALL = new byte[0];

  private final KeyIndex index;
  private final OffHeapBlockStore blocks;

  /** Creates an empty set of records. */
  KeyRecordStore() {
    this(new KeyIndex(new KeyTree(), 0, 0), new OffHeapBlockStore(SEGMENT_BYTES));
  }

  private KeyRecordStore(KeyIndex index, OffHeapBlockStore blocks) {
    this.index = index;
    this.blocks = blocks;
  }

  /** Returns the exact size of the allocated off-heap memory. */
  long memoryBytes() {
    return index.memoryBytes() + blocks.memoryBytes();
  }

  Optional<KeyRecord> get(Key key) {
    return read(key, find(key));
  }

  /** The number of a key's block; empty when there is no such key. */
  public OptionalInt find(Key key) {
    return index.get(key.bytes());
  }

  /**
   * Reads a key's record, or returns empty if the key has none.
   *
   * @param block the result of {@link #find} for the key
   */
  Optional<KeyRecord> read(Key key, OptionalInt block) {
    return block.isPresent()
        ? Optional.of(KeyRecord.decode(key, blocks.get(block.getAsInt())))
        : Optional.empty();
  }

  /**
   * Adds or replaces a key's record.
   *
   * @param block the result of {@link #find} for the key
   */
  public void put(Key key, OptionalInt block, KeyRecord written) {
    byte[] encoded = written.encode();
    if (block.isPresent()) {
      blocks.set(block.getAsInt(), encoded, encoded.length);
    } else {
      index.add(key.bytes(), blocks.add(encoded, encoded.length));
    }
  }

  void remove(Key key) {
    index.remove(key.bytes()).ifPresent(blocks::remove);
  }

  /** A key and the number of its block. The record itself is read only on demand. */
  record Entry(Key key, int block) {}

  KeyRecord read(Entry entry) {
    return KeyRecord.decode(entry.key(), blocks.get(entry.block()));
  }

  KeyRecord.Head readHead(Entry entry) {
    return KeyRecord.Head.decode(blocks.beginning(entry.block(), KeyRecord.Head.BYTES));
  }

  /** Returns the entry of one key, if the key has one. A lookup is much cheaper than a scan. */
  Iterator<Entry> only(Key key) {
    OptionalInt block = find(key);
    return block.isPresent()
        ? Iterators.singletonIterator(new Entry(key, block.getAsInt()))
        : Collections.emptyIterator();
  }

  /** Iterates over all entries in key order. The iterator is valid until the next change. */
  Iterator<Entry> all() {
    return from(BEFORE_ALL, true);
  }

  /** Iterates in key order, starting at a key. The iterator is valid until the next change. */
  Iterator<Entry> from(Key key, boolean inclusive) {
    return from(key.bytes(), inclusive);
  }

  private Iterator<Entry> from(byte[] start, boolean inclusive) {
    return Iterators.transform(
        index.from(start, inclusive),
        (Map.Entry<byte[], Integer> found) -> new Entry(Key.of(found.getKey()), found.getValue()));
  }

  /** Frees all memory immediately. */
  @Override
  public void close() {
    index.close();
    blocks.close();
  }

  /** Bulk-loads records, which must be added in key order. */
  public static final class Loader implements AutoCloseable {
    private final KeyTree.Loader tree = new KeyTree.Loader();
    private final OffHeapBlockStore blocks = new OffHeapBlockStore(SEGMENT_BYTES);
    private long keys;
    private long keyBytes;

    public void add(Key key, KeyRecord loaded) {
      byte[] encoded = loaded.encode();
      tree.add(key.bytes(), blocks.add(encoded, encoded.length));
      keys++;
      keyBytes += key.bytes().length;
    }

    /** Finishes the load. No record may be added to the loader afterwards. */
    public KeyRecordStore create() {
      return new KeyRecordStore(new KeyIndex(tree.create(), keys, keyBytes), blocks);
    }

    /** Aborts the load, and frees its memory. Must not be called while the result is in use. */
    @Override
    public void close() {
      tree.close();
      blocks.close();
    }
  }
}
