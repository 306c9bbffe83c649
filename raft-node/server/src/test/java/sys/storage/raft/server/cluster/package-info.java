/** Tests of whole clusters in one process, with real sockets and files. */
@NullMarked
package sys.storage.raft.server.cluster;

import org.jspecify.annotations.NullMarked;
