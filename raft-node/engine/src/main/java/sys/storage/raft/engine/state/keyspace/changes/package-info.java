/** Reads the history for watches, and wakes the watches whose keys have changed. */
@NullMarked
package sys.storage.raft.engine.state.keyspace.changes;

import org.jspecify.annotations.NullMarked;
