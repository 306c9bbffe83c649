/** The semantics of etcd's requests: ranges, transactions, their cost and their permissions. */
@NullMarked
package sys.storage.raft.engine.state.etcd;

import org.jspecify.annotations.NullMarked;
