/**
 * The containers that keep keys, values and history outside the heap.
 *
 * <p>MapDB provides only the tree from keys to record numbers. It writes no files, because its file
 * transactions are not crash-safe in 3.1.0. Values lie outside the tree, in memory that is
 * compacted and released. When most of the tree is garbage, each write moves a few keys to a new
 * tree.
 */
@NullMarked
package sys.storage.raft.engine.state.keyspace.offheap;

import org.jspecify.annotations.NullMarked;
