/**
 * A small model of the world that the operator lives in: Raft's membership, a StatefulSet with its
 * pods and claims, and the ways in which a call can go wrong. Deterministic and without time.
 *
 * <p>{@code make suite NAME=test-planner SEQUENCES=n} plays {@code n} random sequences of incidents
 * on one Kubernetes node, and another {@code n} on several nodes and zones. In the second kind,
 * nodes die, hang, are drained and are replaced. Volumes may be tied to a node or zone, readiness
 * is reported late, and a deleted pod may keep running.
 *
 * <p>{@code SafetyRules} and {@code PlacementRules} hold the rules, and {@code PlannerMutants}
 * holds the mutants. These are the main rules on node failures:
 *
 * <ul>
 *   <li>{@code EvictionsKeepMajorities}: no eviction that the budget allows ends a quorum whose
 *       danger the operator has seen. Exceptions: one or two voters, failures during a pause, a
 *       StatefulSet that was scaled by hand, and the time until the operator corrects the budget
 *       after a recovery or a predecessor's late write.
 *   <li>{@code ServiceSelectsOneCluster}: the client Service selects no member of a former cluster
 *       that can form a quorum. Exceptions: pods that a user starts by scaling the StatefulSet, and
 *       claims that the operator could not see.
 *   <li>{@code FaultToleranceIsTrue}: if the operator writes {@code FaultTolerant=True}, the voters
 *       that were live survive the loss of any one node or zone. Exceptions: none.
 *   <li>{@code HealingKeepsMajorities}: healing gives up a disk only while the other healthy voters
 *       form a majority. Exceptions: a late deletion by an operator that has been replaced.
 * </ul>
 *
 * <p>The model has no read replicas. A force-deleted pod stops at once. The pods of a former
 * cluster become ready, but that cluster elects no leader.
 */
@NullMarked
package sys.storage.raftcluster.operator.model;

import org.jspecify.annotations.NullMarked;
