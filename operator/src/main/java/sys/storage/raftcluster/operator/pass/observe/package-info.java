/**
 * What the operator observes: the cluster's Kubernetes objects as small values, each member's own
 * status, and a fresh linearizable view from the leader. A value that could not be observed carries
 * the reason, and is never represented as empty. This package makes no decisions.
 *
 * <p>The resource, the pods, the claims and the disruption budget are read directly from the API
 * server, because they determine what may be restarted or deleted. Other objects come from watches.
 * An idle cluster relies on the watches, and is read directly once a minute in case one is broken.
 */
@NullMarked
package sys.storage.raftcluster.operator.pass.observe;

import org.jspecify.annotations.NullMarked;
