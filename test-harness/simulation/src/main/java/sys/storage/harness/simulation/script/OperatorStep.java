package sys.storage.harness.simulation.script;

import sys.storage.harness.simulation.world.operator.LastCall;

/** What happens to the operator and its Kubernetes. */
public sealed interface OperatorStep extends Step {

  /** The user changes the number of replicas. */
  record Scale(int replicas) implements OperatorStep {}

  /** The user changes the number of read replicas, which never vote. */
  record ScaleReadReplicas(int replicas) implements OperatorStep {}

  /** Starts another operator process. Running operators do not notice. */
  record StartOperator() implements OperatorStep {}

  /** All processes of the operator are killed. */
  record KillOperators() implements OperatorStep {}

  /** Kills the newest operator process when it makes the given call. */
  record KillOperatorIn(LastCall call) implements OperatorStep {}

  /** Freezes the operator's cached view of the volume claims and the StatefulSet. */
  record FreezeView() implements OperatorStep {}

  record ThawView() implements OperatorStep {}

  /** The user changes the pod template, so the operator restarts the pods one by one. */
  record ChangeTemplate() implements OperatorStep {}

  /**
   * The API server refuses calls.
   *
   * @param share from 0 to 1
   */
  record ApiRefuses(double share) implements OperatorStep {}
}
