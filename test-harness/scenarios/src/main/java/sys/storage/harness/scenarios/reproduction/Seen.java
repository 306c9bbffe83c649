package sys.storage.harness.scenarios.reproduction;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Member;

/**
 * What a member says of itself.
 *
 * @param blank whether it belongs to no cluster yet
 * @param incarnation the identity of its disk
 * @param lastIndex last entry of its log, durable or not
 * @param configurationIndex index of the configuration that it goes by
 * @param outgoing the old voters of a joint configuration
 * @param violations what it saw that must never be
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

  boolean joint() {
    return !outgoing.isEmpty();
  }
}
