/** The keys with their versions and leases. The caller holds the lock of the state. */
@NullMarked
package sys.storage.raft.engine.state.keyspace;

import org.jspecify.annotations.NullMarked;
