/**
 * What the operator observes: the cluster's Kubernetes objects as small values, each member's own
 * status, and a fresh linearizable view from the leader. A value that could not be observed carries
 * the reason, and is never represented as empty. This package makes no decisions.
 */
@NullMarked
package sys.storage.raftcluster.operator.observe;

import org.jspecify.annotations.NullMarked;
