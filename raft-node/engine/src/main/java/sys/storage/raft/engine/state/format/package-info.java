/** The form of the state in a snapshot. */
@NullMarked
package sys.storage.raft.engine.state.format;

import org.jspecify.annotations.NullMarked;
