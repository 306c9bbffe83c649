/** The HTTP connection between a standby and its primary. The logic is in {@code standby}. */
@NullMarked
package sys.storage.raft.server.peers.standbylink;

import org.jspecify.annotations.NullMarked;
