/** Tests of the leader's care for leases, without a cluster. */
@NullMarked
package sys.storage.raft.node.standby;

import org.jspecify.annotations.NullMarked;
