/**
 * The state machine: an in-memory, multi-version key-value map. The log and the snapshots provide
 * durability.
 */
@NullMarked
package sys.storage.raft.node.state;

import org.jspecify.annotations.NullMarked;
