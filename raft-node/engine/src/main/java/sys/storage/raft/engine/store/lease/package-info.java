/**
 * Lease expiry on the leader: tracks deadlines, renews leases, and revokes expired leases. The
 * package has no thread, clock or port of its own, so that both a member and the simulator can
 * drive it.
 */
@NullMarked
package sys.storage.raft.engine.store.lease;

import org.jspecify.annotations.NullMarked;
