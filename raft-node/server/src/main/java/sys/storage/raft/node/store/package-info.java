/**
 * The replicated store as every member offers it, whether it leads or follows. The node's APIs are
 * thin layers on top: they parse requests, render responses and apply their limits.
 */
@NullMarked
package sys.storage.raft.node.store;

import org.jspecify.annotations.NullMarked;
