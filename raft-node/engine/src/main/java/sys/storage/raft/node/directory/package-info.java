/** The data directory: the member's identity, the lock, and the free space of the volume. */
@NullMarked
package sys.storage.raft.node.directory;

import org.jspecify.annotations.NullMarked;
