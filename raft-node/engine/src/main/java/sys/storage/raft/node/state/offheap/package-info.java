/** The containers that keep keys, values and history outside the heap. */
@NullMarked
package sys.storage.raft.node.state.offheap;

import org.jspecify.annotations.NullMarked;
