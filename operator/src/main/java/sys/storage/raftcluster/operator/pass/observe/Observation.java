package sys.storage.raftcluster.operator.pass.observe;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;

/**
 * All inputs of one decision.
 *
 * @param pods by ordinal
 * @param claims by ordinal
 * @param nodes the status that each pod's member reports, by ordinal. The members are asked before
 *     the leader, so that the leader's view is never the older one.
 * @param leader the leader's status, read after a quorum has confirmed its leadership
 */
public record Observation(
    RecordedStatus recorded,
    ObservedWorkload workload,
    SortedMap<Integer, ObservedPod> pods,
    SortedMap<Integer, ObservedClaim> claims,
    SortedMap<Integer, LookupResult<NodeStatus>> nodes,
    LookupResult<NodeStatus> leader,
    List<ObservedReplica> readReplicas,
    ObservedTopology topology,
    ObservedStorage storage) {

  public Observation {
    readReplicas = List.copyOf(readReplicas);
    pods = copy(pods);
    claims = copy(claims);
    nodes = copy(nodes);
  }

  /** Returns the status of the member at an ordinal, if that member answered. */
  public Optional<NodeStatus> node(int ordinal) {
    LookupResult<NodeStatus> seen = nodes.get(ordinal);
    return seen == null ? Optional.empty() : seen.asOptional();
  }

  /** Returns the statuses of the members that answered, in the order of their ordinals. */
  public Stream<NodeStatus> answering() {
    return nodes.values().stream().map(LookupResult::asOptional).flatMap(Optional::stream);
  }

  /** Returns the members that answered and take part in a Raft cluster. */
  public Stream<NodeStatus> active() {
    return answering().filter(node -> node.state().equals(NodeStatus.ACTIVE));
  }

  /** Returns the active member with the latest configuration, committed or not. */
  public Optional<NodeStatus> latest() {
    return active().max(Comparator.comparingLong(node -> node.configuration().index()));
  }

  /** Returns the leader or, without a leader, the member with the latest configuration. */
  public Optional<NodeStatus> leaderOrLatest() {
    return leader.asOptional().or(this::latest);
  }

  /** Returns the pod with the member's name, even if that pod now has a different disk. */
  public Optional<ObservedPod> podOf(MemberId member) {
    return pods.values().stream().filter(pod -> pod.name().equals(member.name())).findFirst();
  }

  /** Whether the member's pod answers with another disk. */
  public boolean hasSuccessor(MemberId member) {
    return answering()
        .map(NodeStatus::member)
        .anyMatch(node -> node.name().equals(member.name()) && !node.id().equals(member));
  }

  /** Returns a copy that is small enough to keep, however many Kubernetes nodes there are. */
  public Observation withoutTopology() {
    return new Observation(
        recorded,
        workload,
        pods,
        claims,
        nodes,
        leader,
        readReplicas,
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }

  private static <V> SortedMap<Integer, V> copy(Map<Integer, V> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }
}
