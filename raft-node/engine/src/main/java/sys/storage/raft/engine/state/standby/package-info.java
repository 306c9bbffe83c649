/** What a standby keeps beside its keys: parts of the primary's snapshot, and diverged writes. */
@NullMarked
package sys.storage.raft.engine.state.standby;

import org.jspecify.annotations.NullMarked;
