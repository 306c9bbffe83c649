package sys.storage.raft.engine.state.keyspace.offheap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import kotlin.collections.LongIterator;
import org.jspecify.annotations.NullUnmarked;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;
import org.mapdb.Store;

/**
 * Stores the nodes of a MapDB tree in {@link OffHeapBlockStore}. MapDB's own stores reuse freed
 * space only for a record of the same size, and never release memory.
 *
 * <p>This class is not a {@code StoreBinary}. With such a store, a lookup in MapDB 3.1.0 descends
 * to the left neighbour of the correct child, and so reads about twice as many nodes.
 */
@NullUnmarked // MapDB's API is not null-marked.
final class BTreeNodeStore implements Store {

  private static final int SEGMENT_BYTES = 256 << 10;
  private static final byte[] NOTHING = new byte[0];

  /** With {@link #MOST_CACHED_BYTES}, this limits the cache to about 3 MiB of heap. */
  private static final int CACHE_SLOTS = 1 << 10;

  private static final int MOST_CACHED_BYTES = 2 << 10;

  /** With {@link #MOST_GROWTH_BYTES}, this limits the dirty nodes to about 2 MiB of heap. */
  private static final int MOST_DIRTY_NODES = 1 << 9;

  /** The table is sparse, because two busy nodes in one slot would be written at each change. */
  private static final int DIRTY_SLOTS = 8 * MOST_DIRTY_NODES;

  private static final int MOST_GROWTH_BYTES = 128 << 10;

  private record Cached(long recid, Object node) {}

  private record Dirty<R>(R node, Serializer<R> serializer) {}

  /**
   * Recently read nodes, because each lookup passes through the same upper ones. Nodes are
   * immutable, so concurrent readers may overwrite each other's slots.
   */
  private final Cached[] cache = new Cached[CACHE_SLOTS];

  /**
   * Small nodes whose blocks are out of date. New keys tend to follow each other, so one write of a
   * block serves many insertions. Only the writing thread changes this table.
   */
  private final Dirty<?>[] dirty = new Dirty<?>[DIRTY_SLOTS];

  /** The record in each slot of {@link #dirty}, or 0. A lookup here follows no pointer. */
  private final long[] dirtyRecids = new long[DIRTY_SLOTS];

  private int dirtyNodes;

  /** The bytes of keys that dirty nodes may still gain. Zero during a bulk load. */
  private int growthBytes;

  private final OffHeapBlockStore blocks = new OffHeapBlockStore(SEGMENT_BYTES);
  private final DataOutput2 out = new DataOutput2();
  private long newest;

  long memoryBytes() {
    return blocks.memoryBytes();
  }

  /** Number of the record that was added last. */
  long newest() {
    return newest;
  }

  /** Must precede each insertion of a key. */
  void makeRoom(int keyBytes) {
    growthBytes -= keyBytes;
    if (growthBytes <= 0) {
      cleanAll();
      growthBytes = MOST_GROWTH_BYTES;
    }
  }

  @Override
  public long preallocate() {
    newest = blocks.add(NOTHING, 0);
    return newest;
  }

  @Override
  public <R> long put(R record, Serializer<R> serializer) {
    serialize(record, serializer);
    newest = blocks.add(out.buf, out.pos);
    return newest;
  }

  @Override
  public <R> void update(long recid, R record, Serializer<R> serializer) {
    int slot = dirtySlot(recid);
    boolean wasDirty = isDirty(recid);
    if (!wasDirty) {
      evict(recid);
      clean(slot);
      if (dirtyNodes == MOST_DIRTY_NODES) {
        cleanAll();
      }
      dirtyNodes++;
    }
    dirty[slot] = new Dirty<>(record, serializer);
    dirtyRecids[slot] = recid;
    if (growthBytes == 0 || (!wasDirty && blocks.length((int) recid) > MOST_CACHED_BYTES)) {
      clean(slot);
    }
  }

  private boolean isDirty(long recid) {
    return dirtyRecids[dirtySlot(recid)] == recid;
  }

  private void cleanAll() {
    for (int slot = 0; slot < DIRTY_SLOTS; slot++) {
      clean(slot);
    }
  }

  private void clean(int slot) {
    if (dirty[slot] != null) {
      write(dirtyRecids[slot], dirty[slot]);
      forget(slot);
    }
  }

  private void forget(int slot) {
    dirty[slot] = null;
    dirtyRecids[slot] = 0;
    dirtyNodes--;
  }

  private <R> void write(long recid, Dirty<R> changed) {
    serialize(changed.node, changed.serializer);
    blocks.set((int) recid, out.buf, out.pos);
  }

  private <R> void serialize(R record, Serializer<R> serializer) {
    out.pos = 0;
    try {
      serializer.serialize(out, record);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // MapDB reads a record with the same serializer each time.
  public <R> R get(long recid, Serializer<R> serializer) {
    if (isDirty(recid)) {
      return (R) dirty[dirtySlot(recid)].node;
    }
    int first = firstSlot(recid);
    for (int slot = first; slot <= first + 1; slot++) {
      Cached cached = cache[slot];
      if (cached != null && cached.recid == recid) {
        return (R) cached.node;
      }
    }
    byte[] bytes = blocks.get((int) recid);
    try {
      R node = serializer.deserialize(new DataInput2.ByteArray(bytes), bytes.length);
      if (bytes.length <= MOST_CACHED_BYTES) {
        if (cache[first] != null) {
          cache[first + 1] = cache[first];
        }
        cache[first] = new Cached(recid, node);
      }
      return node;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Concurrent readers may have put the same node into both slots. */
  private void evict(long recid) {
    int first = firstSlot(recid);
    for (int slot = first; slot <= first + 1; slot++) {
      if (cache[slot] != null && cache[slot].recid == recid) {
        cache[slot] = null;
      }
    }
  }

  /** A node may also be in the next slot, so that two busy nodes do not evict each other. */
  private static int firstSlot(long recid) {
    return (int) (2 * recid % CACHE_SLOTS);
  }

  private static int dirtySlot(long recid) {
    return (int) (recid % DIRTY_SLOTS);
  }

  @Override
  public <R> boolean compareAndSwap(
      long recid, R expected, R replacement, Serializer<R> serializer) {
    throw new UnsupportedOperationException();
  }

  @Override
  public <R> void delete(long recid, Serializer<R> serializer) {
    evict(recid);
    if (isDirty(recid)) {
      forget(dirtySlot(recid));
    }
    blocks.remove((int) recid);
  }

  @Override
  public LongIterator getAllRecids() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Iterable<String> getAllFiles() {
    return List.of();
  }

  @Override
  public void commit() {}

  @Override
  public void compact() {}

  @Override
  public void verify() {}

  @Override
  public boolean fileLoad() {
    return false;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  /** No locking is needed here, because the state's lock excludes reads during a change. */
  @Override
  public boolean isThreadSafe() {
    return false;
  }

  @Override
  public void checkThreadSafe() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isClosed() {
    return false;
  }

  @Override
  public void close() {
    blocks.close();
  }
}
