package sys.storage.raftcluster.operator.model;

import java.time.Instant;
import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;

/** A pod; its disk is that of the claim of its ordinal. */
final class FakePod {

  final int ordinal;
  final String uid;
  final int revision;
  final Instant created;
  boolean up;

  /** Empty until the pod is scheduled. */
  Optional<FakeNode> node = Optional.empty();

  /** Whether the pod is deleted, and waits for its kubelet to stop it. */
  boolean terminating;

  /** Whether the operator has deleted the pod while the member was a voter. */
  boolean stoppedAsPlanned;

  /** The steps of a working kubelet for which Kubernetes still shows {@link #lastReadiness}. */
  int reportsIn;

  boolean lastReadiness;

  /** Whether an operator has completed a pass in which it saw that the member is unavailable. */
  boolean seenUnavailable;

  /** Whether its kubelet has seen it ready. */
  boolean hasServed;

  /** Steps until it runs. */
  int startsIn;

  /** Other members do not hear it, nor it them; the operator does. */
  boolean cutOff;

  /** What a leader says that does not know yet that it leads no more. */
  Optional<NodeStatus> belief = Optional.empty();

  /** Why it cannot run, as Kubernetes reports it. */
  Optional<String> problem = Optional.empty();

  /** What its member says about the limits of the container. */
  Optional<String> limitProblem = Optional.empty();

  FakePod(int ordinal, String uid, int revision, Instant created) {
    this.ordinal = ordinal;
    this.uid = uid;
    this.revision = revision;
    this.created = created;
  }

  boolean hasKubelet() {
    return node.filter(FakeNode::works).isPresent();
  }
}
