package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.OptionalLong;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * A member's pod, together with the status that the member reports.
 *
 * @param node the member's status, or the reason why it is unavailable
 * @param lag how many entries the member is behind, according to the leader; empty if no leader
 *     reports it
 * @param residentBytes the resident memory of the process; empty if it runs on another machine
 */
public record MemberView(
    Pod pod, Answer<NodeStatus> node, OptionalLong lag, OptionalLong residentBytes) {

  public String name() {
    return pod.getMetadata().getName();
  }

  /** Returns the pod's phase: {@code Terminating} during deletion, {@code Pending} if unset. */
  public String podPhase() {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      return "Terminating";
    }
    return pod.getStatus() == null || pod.getStatus().getPhase() == null
        ? "Pending"
        : pod.getStatus().getPhase();
  }

  /** Whether the pod's Ready condition is true. */
  public boolean ready() {
    return pod.getStatus() != null
        && pod.getStatus().getConditions().stream()
            .anyMatch(condition ->
                condition.getType().equals("Ready") && condition.getStatus().equals("True"));
  }

  public boolean leads() {
    return node instanceof Answer.Ok<NodeStatus>(NodeStatus status) && status.isLeader();
  }

  /** Returns the member's term, or -1 if the member did not respond. */
  public long term() {
    return node instanceof Answer.Ok<NodeStatus>(NodeStatus status) ? status.term() : -1;
  }

  /** Returns the revision that the member has applied, or -1 if the member did not respond. */
  public long revision() {
    return node instanceof Answer.Ok<NodeStatus>(NodeStatus status) ? status.revision() : -1;
  }

  /** Returns a short description of the member, for messages. */
  public String describe() {
    return switch (node) {
      case Answer.Ok<NodeStatus>(NodeStatus status) ->
          "%s %s term %d revision %d"
              .formatted(name(), status.role(), status.term(), status.revision());
      case Answer.Refused<NodeStatus>(var problem) -> name() + " " + problem.detail();
      case Answer.Unreachable<NodeStatus>(String reason) -> name() + " " + reason;
    };
  }
}
