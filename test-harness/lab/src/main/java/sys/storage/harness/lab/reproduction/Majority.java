package sys.storage.harness.lab.reproduction;

import java.util.List;
import java.util.Set;
import sys.storage.raft.client.Member;

/**
 * A set of voters in which a member needs a majority, and the voters that the member can reach.
 *
 * @param kind {@code voters}; in a joint configuration, {@code old voters} or {@code new voters}
 * @param voters the names of the members
 */
record Majority(String kind, List<String> voters, List<String> reached) {

  Majority {
    voters = voters.stream().sorted().toList();
    reached = reached.stream().sorted().toList();
  }

  /**
   * Returns the majorities of the configuration that a member uses. A joint configuration has two.
   *
   * @param side the members on the same side of the partition, including the member itself
   */
  static List<Majority> neededBy(Seen member, Set<Member> side) {
    return member.joint()
        ? List.of(
            count("old voters", member.outgoing(), side),
            count("new voters", member.voters(), side))
        : List.of(count("voters", member.voters(), side));
  }

  private static Majority count(String kind, List<Member> voters, Set<Member> side) {
    return new Majority(
        kind,
        voters.stream().map(Member::name).toList(),
        voters.stream().filter(side::contains).map(Member::name).toList());
  }

  boolean holds() {
    return reached.size() >= needed();
  }

  private int needed() {
    return voters.size() / 2 + 1;
  }

  /** Such as {@code 1 of 3 old voters, needs 2}. */
  String text() {
    return "%d of %d %s, needs %d".formatted(reached.size(), voters.size(), kind, needed());
  }
}
