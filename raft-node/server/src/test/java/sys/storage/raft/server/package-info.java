/** Whole nodes in one process, over real sockets and real files. */
@NullMarked
package sys.storage.raft.server;

import org.jspecify.annotations.NullMarked;
