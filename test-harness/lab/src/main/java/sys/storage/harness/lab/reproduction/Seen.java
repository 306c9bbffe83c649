package sys.storage.harness.lab.reproduction;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * The status that a member reports.
 *
 * @param blank whether the member belongs to no cluster yet
 * @param incarnation the identity of the member's disk
 * @param lastIndex the index of the last log entry, durable or not
 * @param configurationIndex the index of the configuration that the member uses
 * @param outgoing the old voters of a joint configuration
 * @param violations the protocol violations that the member has detected
 */
record Seen(
    boolean blank,
    UUID incarnation,
    boolean leads,
    long term,
    Optional<String> leader,
    long lastIndex,
    long durableIndex,
    long commitIndex,
    long configurationIndex,
    List<Member> voters,
    List<Member> outgoing,
    int learners,
    List<String> violations) {

  Seen {
    voters = List.copyOf(voters);
    outgoing = List.copyOf(outgoing);
    violations = List.copyOf(violations);
  }

  static Seen of(NodeStatus status, List<String> violations) {
    return new Seen(
        status.state().equals(NodeStatus.BLANK),
        status.member().incarnation(),
        status.isLeader(),
        status.term(),
        status.leader().map(Member::name),
        status.lastIndex(),
        status.durableIndex(),
        status.commitIndex(),
        status.configuration().index(),
        status.configuration().voters(),
        status.configuration().outgoing(),
        status.configuration().learners().size(),
        violations);
  }

  boolean joint() {
    return !outgoing.isEmpty();
  }
}
