package sys.storage.raftcluster.operator.model;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * How the members were at one moment. What an operator decides is judged by how they were when it
 * looked: it cannot know what happened since.
 *
 * @param live members that hear and are heard
 * @param caughtUp those of them that hold everything
 * @param restarted members whose pods the operator has taken and that are not caught up again
 * @param places the Kubernetes node of each live member
 */
record Truth(
    Configuration configuration,
    Optional<MemberId> leader,
    Set<MemberId> live,
    Set<MemberId> caughtUp,
    Set<MemberId> restarted,
    Map<MemberId, FakeNode> places) {

  static Truth of(World world, Set<MemberId> restarted) {
    Configuration configuration = world.raft.configuration;
    var live = new TreeSet<MemberId>();
    var places = new TreeMap<MemberId, FakeNode>();
    var caughtUp = new TreeSet<MemberId>();
    for (MemberId member : configuration.members()) {
      if (world.isLive(member)) {
        live.add(member);
        world.podOf(member).flatMap(pod -> pod.node).ifPresent(node -> places.put(member, node));
        if (world.raft.disk(member).lag == 0) {
          caughtUp.add(member);
        }
      }
    }
    return new Truth(
        configuration, world.raft.leader, live, caughtUp, new TreeSet<>(restarted), places);
  }

  boolean isVoter(MemberId member) {
    return configuration.isVoter(member);
  }

  Stream<SortedSet<MemberId>> active() {
    return active(configuration);
  }

  static Stream<SortedSet<MemberId>> active(Configuration configuration) {
    return Stream.of(configuration.voters(), configuration.outgoing())
        .filter(voters -> !voters.isEmpty());
  }

  boolean isQuorum(Collection<MemberId> those) {
    return active().allMatch(voters -> isMajority(voters, those));
  }

  static boolean isMajority(Collection<MemberId> voters, Collection<MemberId> those) {
    return 2 * voters.stream().filter(those::contains).count() > voters.size();
  }
}
