package sys.storage.raft.server.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Content;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Majority;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Part;
import sys.storage.raft.server.http.Viewer;

/** Frames of what members have told at different moments. */
class ClusterFrameBuilderTest {

  private static final List<Member> ALL =
      IntStream.range(0, 3).mapToObj(it -> new Member("demo-" + it, new UUID(0, it))).toList();

  private static final KeyScopedEntrySummary SECRET =
      new KeyScopedEntrySummary(
          new LogEntrySummary(5, 2, "put", Optional.of("k"), Optional.of("v"), Optional.empty()),
          Optional.of(ByteString.copyFromUtf8("k")));

  private static MemberObservation member(
      int number, String role, long term, Optional<Integer> leader, List<Integer> active) {
    var status =
        new NodeStatusBuilder(ALL.get(number), NodeStatus.ACTIVE, role)
            .cluster(
                Optional.of(new UUID(1, 1)),
                new ConfigurationView(1, true, ALL, List.of(), List.of(), List.of()))
            .term(term, leader.map(ALL::get))
            .indexes(5, 5, 5)
            .revision(5)
            .peers(
                active.stream()
                    .map(it -> new NodeStatus.Peer(ALL.get(it), "replicate", 5, 0, true, true, 1))
                    .toList())
            .build();
    return new MemberObservation(status, List.of(SECRET), List.of());
  }

  private static ClusterObservation sight(Set<String> silent, MemberObservation... members) {
    return new ClusterObservation(
        1,
        "demo-0",
        Stream.of(members).collect(Collectors.toMap(it -> it.status().member().name(), it -> it)),
        silent,
        List.of());
  }

  /** Otherwise the page would show two majorities for a moment after each election. */
  @Test
  void aLeaderThatDoesNotKnowOfANewerOneHasNoMajorityAnyMore() {
    ClusterDisplayFrame frame =
        sight(
                Set.of(),
                member(0, "leader", 2, Optional.of(0), List.of(1, 2)),
                member(1, "leader", 3, Optional.of(1), List.of(2)),
                member(2, "follower", 2, Optional.of(0), List.of()))
            .shown(Viewer.ANYBODY, _ -> true)
            .frame();
    assertThat(frame.claims()).extracting(Claim::member).containsExactly(0, 1);
    assertThat(frame.claims())
        .extracting(claim -> claim.majorities().getFirst())
        .extracting(Majority::reached)
        .containsExactly(false, true);
  }

  @Test
  void votersWhoHearNoLeaderAreCountedByTheirOwnList() {
    ClusterDisplayFrame frame =
        sight(
                Set.of("demo-0"),
                member(0, "leader", 2, Optional.of(0), List.of(1, 2)),
                member(1, "candidate", 3, Optional.empty(), List.of()),
                member(2, "follower", 3, Optional.empty(), List.of()))
            .shown(Viewer.ANYBODY, _ -> true)
            .frame();
    assertThat(frame.members())
        .extracting(ClusterDisplayFrame.Member::part)
        .containsExactly(Part.SILENT, Part.CANDIDATE, Part.FOLLOWER);
    assertThat(frame.claims()).singleElement().returns(false, Claim::leads);
    assertThat(frame.claims().getFirst().majorities().getFirst().agree())
        .isEqualTo(new TreeSet<>(List.of(1, 2)));
  }

  @Test
  void keysAreShownToWhoMayReadThemAlone() {
    ClusterObservation sight = sight(Set.of(), member(0, "leader", 2, Optional.of(0), List.of()));
    assertThat(content(sight.shown(Viewer.ANYBODY, key -> key.equals(SECRET.key()))))
        .isEqualTo(new Content.Command("put", Optional.of("k"), Optional.of("v")));
    ClusterObservation.Shown hidden = sight.shown(Viewer.ANYBODY, _ -> false);
    assertThat(hidden.keysHidden()).isTrue();
    assertThat(content(hidden))
        .isEqualTo(new Content.Command("put", Optional.empty(), Optional.empty()));
  }

  private static Content content(ClusterObservation.Shown shown) {
    return shown.frame().members().getFirst().log().getFirst().content();
  }

  @Test
  void membersWhoseNamesHaveNoNumbersGetTheirPlaces() {
    var sight = new ClusterObservation(1, "left", Map.of("left", lone()), Set.of(), List.of());
    assertThat(sight.shown(Viewer.ANYBODY, _ -> true).names())
        .isEqualTo(Map.of(0, "left", 1, "right"));
  }

  private static MemberObservation lone() {
    var pair = List.of(new Member("left", new UUID(0, 0)), new Member("right", new UUID(0, 1)));
    NodeStatus some = member(0, "follower", 1, Optional.empty(), List.of()).status();
    return new MemberObservation(
        new NodeStatusBuilder(pair.getFirst(), some.state(), some.role())
            .cluster(
                some.clusterId(),
                new ConfigurationView(1, true, pair, List.of(), List.of(), List.of()))
            .build(),
        List.of(),
        List.of());
  }

  @Test
  void aMemberThatHasNeverReportedIsSilentOrUnknown() {
    ClusterDisplayFrame frame =
        sight(Set.of("demo-1"), member(0, "follower", 2, Optional.of(1), List.of()))
            .shown(Viewer.ANYBODY, _ -> true)
            .frame();

    assertThat(frame.members())
        .extracting(ClusterDisplayFrame.Member::part)
        .containsExactly(Part.FOLLOWER, Part.SILENT, Part.UNKNOWN);
  }

  /** With a long election timeout, a leader calls a peer active long after its last message. */
  @Test
  void aSilentMemberCountsOnlyIfTheLeaderHasJustHeardIt() {
    var peers =
        List.of(
            new NodeStatus.Peer(ALL.get(1), "replicate", 5, 0, true, true, 10),
            new NodeStatus.Peer(ALL.get(2), "replicate", 5, 0, true, true, 5_000));
    var leader =
        new NodeStatusBuilder(ALL.getFirst(), NodeStatus.ACTIVE, "leader")
            .cluster(
                Optional.of(new UUID(1, 1)),
                new ConfigurationView(1, true, ALL, List.of(), List.of(), List.of()))
            .term(2, Optional.of(ALL.getFirst()))
            .peers(peers)
            .build();

    ClusterDisplayFrame frame =
        sight(Set.of("demo-1", "demo-2"), new MemberObservation(leader, List.of(), List.of()))
            .shown(Viewer.ANYBODY, _ -> true)
            .frame();

    assertThat(frame.claims().getFirst().majorities().getFirst().agree()).containsExactly(0, 1);
  }
}
