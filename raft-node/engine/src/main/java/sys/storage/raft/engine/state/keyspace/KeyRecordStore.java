package sys.storage.raft.engine.state.keyspace;

import com.google.common.collect.Iterators;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.offheap.KeyIndex;
import sys.storage.raft.engine.state.keyspace.offheap.KeyTree;
import sys.storage.raft.engine.state.keyspace.offheap.OffHeapBlockStore;
import sys.storage.raft.engine.state.keyspace.quota.Amount;

/**
 * The records of all keys, sorted by key and stored off-heap.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
@SuppressWarnings("ByteBufferBackingArray") // Each encoding starts at offset 0 of its array.
public final class KeyRecordStore implements AutoCloseable {

  private static final int SEGMENT_BYTES = 1 << 20;
  private static final int ENCODING_BYTES = 32 << 10;
  private static final byte[] BEFORE_ALL = new byte[0];

  private final KeyIndex index;
  private final OffHeapBlockStore blocks;
  private final LiveKeyCounts counts;
  private final ByteBuffer encoding = ByteBuffer.allocate(ENCODING_BYTES);

  /** Creates an empty set of records. */
  KeyRecordStore() {
    this(
        new KeyIndex(new KeyTree(), 0, 0),
        new OffHeapBlockStore(SEGMENT_BYTES),
        new LiveKeyCounts());
  }

  private KeyRecordStore(KeyIndex index, OffHeapBlockStore blocks, LiveKeyCounts counts) {
    this.index = index;
    this.blocks = blocks;
    this.counts = counts;
  }

  /** Returns the exact size of the allocated off-heap memory. */
  long memoryBytes() {
    return index.memoryBytes() + blocks.memoryBytes();
  }

  Optional<KeyRecord> get(Key key) {
    return read(key, find(key));
  }

  /** The number of a key's block; empty when there is no such key. */
  OptionalInt find(Key key) {
    return index.get(key.bytes());
  }

  /**
   * Reads a key's record, or returns empty if the key has none.
   *
   * @param block the result of {@link #find} for the key
   */
  Optional<KeyRecord> read(Key key, OptionalInt block) {
    return block.isPresent()
        ? Optional.of(KeyRecord.read(key, blocks, block.getAsInt(), Values.NEEDED))
        : Optional.empty();
  }

  /**
   * Adds or replaces a key's record.
   *
   * @param block the result of {@link #find} for the key
   */
  void put(Key key, OptionalInt block, KeyRecord written) {
    ByteBuffer encoded = written.encode(encoding);
    int bytes = KeyRecord.liveBytes(key, encoded.position());
    if (bytes == 0) {
      counts.deleted(key, written.modRevision());
    }
    if (block.isEmpty()) {
      index.add(key.bytes(), blocks.add(encoded.array(), encoded.position()));
      counts.added(key, bytes, this);
      return;
    }
    int before = KeyRecord.liveBytes(key, blocks.length(block.getAsInt()));
    if (bytes != before) {
      counts.replaced(key, before, bytes);
    }
    blocks.set(block.getAsInt(), encoded.array(), encoded.position());
  }

  /** Removes a key whose record is a tombstone. */
  void remove(Key key) {
    OptionalInt block = index.remove(key.bytes());
    if (block.isPresent()) {
      blocks.remove(block.getAsInt());
      counts.tombstoneRemoved(key);
    }
  }

  /** Removes a key that exists, and has this length together with its value. */
  void removeLive(Key key, int bytes) {
    counts.replaced(key, bytes, 0);
    remove(key);
  }

  /** Counts the live keys of a range that is not inverted. */
  Amount count(KeyRange range) {
    return counts.count(range, this);
  }

  Key nearEnd(KeyRange range) {
    return counts.nearEnd(range);
  }

  /** Adds the tombstone of a deletion in a loaded history. The key must have no record. */
  public void addTombstone(Key key, long revision, long position) {
    put(key, OptionalInt.empty(), new KeyRecord(revision, position, Optional.empty()));
  }

  /** A key and the number of its block. The record itself is read only on demand. */
  record Entry(Key key, int block) {}

  KeyRecord read(Entry entry, Values values) {
    return KeyRecord.read(entry.key(), blocks, entry.block(), values);
  }

  OptionalLong lastChangeSince(long revision, Entry entry) {
    return KeyRecord.lastChangeSince(revision, blocks, entry.block());
  }

  /** Returns the length of the key and its value, or 0 for a tombstone. */
  int liveBytes(Entry entry) {
    return KeyRecord.liveBytes(entry.key(), blocks.length(entry.block()));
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

  /**
   * Advances an iterator past the spans whose keys were all deleted by a revision.
   *
   * @param last the key that the iterator returned last
   */
  Iterator<Entry> skipDeleted(Iterator<Entry> entries, Key last, long revision) {
    return counts
        .nextCandidate(last, revision)
        .map(next -> next.equals(last) ? entries : from(next, true))
        .orElseGet(Collections::emptyIterator);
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
    private final OffHeapBlockStore blocks = OffHeapBlockStore.forBulkLoad(SEGMENT_BYTES);
    private final LiveKeyCounts counts = new LiveKeyCounts();
    private final ByteBuffer encoding = ByteBuffer.allocate(ENCODING_BYTES);
    private long keys;
    private long keyBytes;

    public void add(KeyValue loaded, long lastChange) {
      Key key = loaded.key();
      ByteBuffer encoded =
          new KeyRecord(loaded.modRevision(), lastChange, Optional.of(loaded)).encode(encoding);
      tree.add(key.bytes(), blocks.add(encoded.array(), encoded.position()));
      counts.loaded(key, loaded.bytes());
      keys++;
      keyBytes += key.bytes().length;
    }

    /** Finishes the load. No record may be added to the loader afterwards. */
    public KeyRecordStore create() {
      blocks.endBulkLoad();
      return new KeyRecordStore(new KeyIndex(tree.create(), keys, keyBytes), blocks, counts);
    }

    /** Aborts the load, and frees its memory. Must not be called while the result is in use. */
    @Override
    public void close() {
      tree.close();
      blocks.close();
    }
  }
}
