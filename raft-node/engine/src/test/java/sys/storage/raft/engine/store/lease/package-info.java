/** Tests of the leader's care for leases, without a cluster. */
@NullMarked
package sys.storage.raft.engine.store.lease;

import org.jspecify.annotations.NullMarked;
