/** The data directory: the member's identity, the lock, and the free space of the volume. */
@NullMarked
package sys.storage.raft.engine.storage.directory;

import org.jspecify.annotations.NullMarked;
