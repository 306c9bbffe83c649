/**
 * The reads that a member sends to the leader: those about the remaining time of leases, and those
 * of a member whose own state is behind.
 */
@NullMarked
package sys.storage.raft.engine.store.query;

import org.jspecify.annotations.NullMarked;
