/**
 * Access to the replicated store, which works the same way on a leader and on a follower. The
 * node's APIs are thin layers on top of this package: they parse requests, render responses and
 * apply their own limits.
 */
@NullMarked
package sys.storage.raft.node.store;

import org.jspecify.annotations.NullMarked;
