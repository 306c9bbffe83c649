/**
 * Access to the replicated store, which works the same way on a leader and on a follower. The
 * node's APIs are thin layers on top of this package: they parse requests, render responses and
 * apply their own limits.
 *
 * <p>The member that receives a request decodes it once, and only a command or a typed query
 * travels on to the leader's peer port. Without a route, a request waits up to 1.5 s in the HTTP
 * API and 5 s in the etcd API, and then fails with a retryable error.
 *
 * <p>A follower answers a linearizable read from its own state, once it has executed the leader's
 * read index. If that takes over a second, it sends its reads to the leader as queries for the next
 * five seconds.
 */
@NullMarked
package sys.storage.raft.engine.store;

import org.jspecify.annotations.NullMarked;
