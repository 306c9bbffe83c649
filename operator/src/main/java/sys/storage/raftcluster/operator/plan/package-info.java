/**
 * The decision: {@code plan(desired, observation, now) -> action}. The package has only pure
 * functions over values, and no Kubernetes types, clock or state. Raft's committed configuration is
 * the only record of a change's progress.
 */
@NullMarked
package sys.storage.raftcluster.operator.plan;

import org.jspecify.annotations.NullMarked;
