/** The read-only interface of the state, and reads of ranges in slices. */
@NullMarked
package sys.storage.raft.engine.state.read;

import org.jspecify.annotations.NullMarked;
