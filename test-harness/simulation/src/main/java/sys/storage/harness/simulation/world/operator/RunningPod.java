package sys.storage.harness.simulation.world.operator;

import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/** Builds the operator's view of a pod for which Kubernetes reports no problem. */
final class RunningPod {

  private RunningPod() {}

  /** The name of the pod is the address of its machine as well. */
  static ObservedPod of(
      String name, int ordinal, String uid, Readiness readiness, boolean outdated) {
    return new ObservedPod(
        name, ordinal, uid, Optional.of(name), readiness, false, outdated, Optional.empty());
  }
}
