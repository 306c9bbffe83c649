/** The changes of recent revisions, their limits, and the readers that still need them. */
@NullMarked
package sys.storage.raft.engine.state.keyspace.history;

import org.jspecify.annotations.NullMarked;
