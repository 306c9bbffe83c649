/** A throwaway store in memory, on which a member rehearses requests while it starts. */
@NullMarked
package sys.storage.raft.engine.store.scratch;

import org.jspecify.annotations.NullMarked;
