/** Tests of whole clusters in one process, with real sockets and files. */
@NullMarked
package sys.storage.raft.node.cluster;

import org.jspecify.annotations.NullMarked;
