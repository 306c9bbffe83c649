package sys.storage.raft.engine.state.keyspace.offheap;

import java.util.Iterator;
import java.util.Map;
import java.util.OptionalInt;
import kotlin.Pair;
import kotlin.Unit;
import org.jspecify.annotations.Nullable;
import org.mapdb.BTreeMap;
import org.mapdb.Pump;
import org.mapdb.Serializer;
import org.mapdb.serializer.GroupSerializer;

/**
 * A sorted map from keys to record numbers, in a MapDB B-tree with its own off-heap memory. The
 * tree splits nodes but never merges them, so the nodes are freed only when the tree is closed.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
public final class KeyTree implements AutoCloseable {

  private static final int MAX_NODE_KEYS = 32;

  /** The keys per node after a bulk load. Leaves room for later insertions. */
  private static final int LOADED_NODE_KEYS = 24;

  private static final GroupSerializer<byte[]> KEYS = new BTreeKeySerializer();

  private final BTreeNodeStore nodes;
  private final BTreeMap<byte[], Integer> map;

  /** Creates an empty tree. */
  public KeyTree() {
    this(new Loader());
  }

  private KeyTree(Loader loaded) {
    loaded.sink.create();
    this.nodes = loaded.nodes;
    this.map =
        new BTreeMap<>(
            KEYS,
            Serializer.INTEGER,
            nodes.newest(), // The sink writes the reference to the root last.
            nodes,
            /* valueInline= */ true,
            MAX_NODE_KEYS,
            /* comparator= */ KEYS,
            /* isThreadSafe= */ false,
            /* counterRecid= */ 0,
            /* hasValues= */ true,
            /* modificationListeners= */ null);
  }

  long memoryBytes() {
    return nodes.memoryBytes();
  }

  public OptionalInt get(byte[] key) {
    return optional(map.get(key));
  }

  public void put(byte[] key, int number) {
    nodes.makeRoom(key.length);
    map.put(key, number);
  }

  public OptionalInt remove(byte[] key) {
    return optional(map.remove(key));
  }

  private static OptionalInt optional(@Nullable Integer number) {
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /** Iterates in key order, starting at a key. The iterator is valid until the next change. */
  public Iterator<Map.Entry<byte[], Integer>> from(byte[] key, boolean inclusive) {
    return map.entryIterator(key, inclusive, null, false);
  }

  @Override
  public void close() {
    nodes.close();
  }

  /** Bulk-loads a tree from sorted keys, which is several times faster than inserting them. */
  public static final class Loader implements AutoCloseable {
    private final BTreeNodeStore nodes = new BTreeNodeStore();
    private final Pump.Sink<Pair<byte[], Integer>, Unit> sink =
        Pump.INSTANCE.treeMap(
            nodes, KEYS, Serializer.INTEGER, KEYS, LOADED_NODE_KEYS, LOADED_NODE_KEYS, true, true);

    public void add(byte[] key, int number) {
      sink.put(new Pair<>(key, number));
    }

    /** Finishes the tree. No key may be added to the loader afterwards. */
    public KeyTree create() {
      return new KeyTree(this);
    }

    /**
     * Aborts the load, and frees its memory. Must not be called while the created tree is in use.
     */
    @Override
    public void close() {
      nodes.close();
    }
  }
}
