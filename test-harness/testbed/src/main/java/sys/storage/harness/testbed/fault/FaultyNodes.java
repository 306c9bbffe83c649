package sys.storage.harness.testbed.fault;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;

/** Looks up the members on every call, because a recreated pod needs a new client. */
final class FaultyNodes {

  private final Members members;

  FaultyNodes(Members members) {
    this.members = members;
  }

  FaultyNode named(String name) {
    return named(List.of(name)).getFirst();
  }

  /** Returns the members in the order of the given names. */
  List<FaultyNode> named(Collection<String> names) {
    List<MemberView> now = members.observe();
    return names.stream()
        .map(name ->
            now.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .map(this::of)
                .orElseThrow(() ->
                    new FaultFailed(
                        "there is no member %s; the members are %s"
                            .formatted(name, now.stream().map(MemberView::name).toList()))))
        .toList();
  }

  List<FaultyNode> all() {
    return members.observe().stream().map(this::of).toList();
  }

  /** Returns the cluster ID, as reported by any member that belongs to the cluster. */
  UUID clusterId() {
    return members.observe().stream()
        .flatMap(member -> status(member).stream())
        .flatMap(status -> status.clusterId().stream())
        .findFirst()
        .orElseThrow(() -> new FaultFailed("no member belongs to a cluster yet"));
  }

  /** Returns all members, including those that do not answer. */
  List<MemberView> observe() {
    return members.observe();
  }

  FaultyNode of(MemberView view) {
    NodeStatus status =
        status(view)
            .orElseThrow(() -> new FaultFailed("%s does not answer".formatted(view.describe())));
    return new FaultyNode(
        view.name(),
        status.member(),
        members
            .admin(view.pod())
            .orElseThrow(() -> new FaultFailed(view.name() + " has no address yet")));
  }

  private static Optional<NodeStatus> status(MemberView view) {
    return view.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? Optional.of(status)
        : Optional.empty();
  }
}
