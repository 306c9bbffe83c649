/**
 * Decides the operator's next action: {@code plan(desired, observation, now) -> action}. The
 * package has only pure functions over values, and no Kubernetes types, clock or state. The
 * progress of a membership change is read from Raft's committed configuration. The status adds only
 * the steps that leave no trace in that configuration.
 *
 * <p>In this package, a <em>node</em> is the store's process in a pod, not a Kubernetes node.
 */
@NullMarked
package sys.storage.raftcluster.operator.pass.plan;

import org.jspecify.annotations.NullMarked;
