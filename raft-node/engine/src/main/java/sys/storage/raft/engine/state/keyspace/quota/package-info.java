/** The limits on the keys and bytes below a prefix, and their counters. */
@NullMarked
package sys.storage.raft.engine.state.keyspace.quota;

import org.jspecify.annotations.NullMarked;
