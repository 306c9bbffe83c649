/** Tests of the replication between clusters. */
@NullMarked
package sys.storage.raft.node.standby;

import org.jspecify.annotations.NullMarked;
