/** The form of the state in a snapshot. */
@NullMarked
package sys.storage.raft.node.state.format;

import org.jspecify.annotations.NullMarked;
