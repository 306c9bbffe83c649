package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/** Pods, claims and the answers of nodes for a {@link Scene}. */
final class SceneObjects {

  private SceneObjects() {}

  static MemberId member(int ordinal) {
    return new MemberId("demo-" + ordinal, new UUID(0, ordinal));
  }

  /** The second disk at an ordinal. */
  static MemberId successor(int ordinal) {
    return new MemberId("demo-" + ordinal, new UUID(1, ordinal));
  }

  static SortedSet<MemberId> members(int... ordinals) {
    var set = new TreeSet<MemberId>();
    IntStream.of(ordinals).mapToObj(SceneObjects::member).forEach(set::add);
    return set;
  }

  static NodeStatus.Peer peer(MemberId id, boolean active, boolean caughtUp) {
    return new NodeStatus.Peer(
        Member.of(id), "replicate", caughtUp ? 100 : 10, caughtUp ? 0 : 90, active, caughtUp, 3);
  }

  static ObservedPod pod(
      int ordinal, Readiness readiness, boolean outdated, Optional<PodProblem> problem) {
    return new ObservedPod(
        Wishes.NAMES.pod(ordinal),
        ordinal,
        "pod-uid-" + ordinal,
        Optional.of("10.0.0." + ordinal),
        readiness,
        false,
        outdated,
        problem);
  }

  static NodeStatus status(
      MemberId id,
      String state,
      Optional<UUID> cluster,
      List<NodeStatus.Peer> peers,
      String role,
      ConfigurationView configuration) {
    return new NodeStatusBuilder(Member.of(id), state, role)
        .cluster(cluster, configuration)
        .term(3, Optional.empty())
        .indexes(100, 100, 100)
        .revision(50)
        .peers(peers)
        .build();
  }

  /** What a node says that has a copy of the disk of a voter in the namespace default. */
  static NodeStatus copy(MemberId id, UUID cluster, long lastIndex) {
    return voter(
        id,
        NodeStatus.COPY,
        cluster,
        lastIndex,
        Optional.empty(),
        Optional.of(new NodeStatus.Copy("default", "staging")));
  }

  /** What one of three voters says. */
  static NodeStatus voter(
      MemberId id,
      String state,
      UUID cluster,
      long lastIndex,
      Optional<NodeStatus.FeatureLevel> level,
      Optional<NodeStatus.Copy> copy) {
    return new NodeStatus(
        Member.of(id),
        state,
        Optional.of(cluster),
        state,
        3,
        Optional.empty(),
        ConfigurationView.of(10, true, Configuration.of(members(0, 1, 2))),
        1,
        lastIndex,
        0,
        lastIndex,
        lastIndex,
        3,
        0,
        0,
        List.of(),
        "safe",
        List.of(),
        level,
        Optional.empty(),
        Optional.empty(),
        copy,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** What is not as usual about a claim. */
  enum Mark {
    TERMINATING,
    INHERITED,
    SMALL,
    LOST,
    HELD,
    COLLECTED,
    MISPLACED
  }

  static ObservedClaim claim(int ordinal, Mark... marks) {
    List<Mark> has = List.of(marks);
    return new ObservedClaim(
        Wishes.NAMES.claim(ordinal),
        ordinal,
        "claim-uid-" + ordinal,
        "1",
        has.contains(Mark.TERMINATING),
        has.contains(Mark.INHERITED),
        has.contains(Mark.SMALL) ? 1 << 20 : 1 << 30,
        has.contains(Mark.LOST),
        true,
        true,
        has.contains(Mark.HELD),
        has.contains(Mark.COLLECTED),
        has.contains(Mark.MISPLACED));
  }
}
