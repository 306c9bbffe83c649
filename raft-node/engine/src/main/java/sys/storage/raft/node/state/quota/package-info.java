/** The limits on the keys and bytes below a prefix, and their counters. */
@NullMarked
package sys.storage.raft.node.state.quota;

import org.jspecify.annotations.NullMarked;
