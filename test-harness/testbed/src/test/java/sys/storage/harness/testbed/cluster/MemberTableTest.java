package sys.storage.harness.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.RaftClusterStatus;

class MemberTableTest {

  private static final Member MEMBER =
      new Member("demo-0", UUID.fromString("0a1b2c3d-0000-4000-8000-000000000000"));

  private final Terminal plain = new Terminal(new PrintStream(System.out, true), false, false, 100);

  @Test
  void aLeaderShowsItsNumbersAndMemory() {
    var member =
        new MemberView(
            pod("demo-0"),
            new Answer.Ok<>(leader()),
            OptionalLong.of(0),
            OptionalLong.of(98_700_000));
    List<String> lines =
        MemberTable.render(plain, "demo", RaftClusterStatus.EMPTY, List.of(member));
    assertThat(lines.getFirst()).startsWith("demo  Pending  0/0 ready");
    assertThat(lines.getLast())
        .isEqualTo("  demo-0  leader  yes       3   1,234    0   98 MB  ready");
  }

  @Test
  void aJointChangeShowsWhoVotesByWhichConfigurationWithin80Columns() {
    var joint =
        new ConfigurationView(
            9,
            true,
            List.of(MEMBER, member(1)),
            List.of(MEMBER, member(2)),
            List.of(member(3)),
            List.of());
    List<MemberView> members =
        IntStream.range(0, 4)
            .mapToObj(ordinal ->
                new MemberView(
                    pod("demo-" + ordinal),
                    new Answer.Ok<>(status(member(ordinal), joint, 123_456_789)),
                    OptionalLong.of(12_345),
                    OptionalLong.of(1_234_000_000)))
            .toList();
    List<String> lines = MemberTable.render(plain, "demo", RaftClusterStatus.EMPTY, members);
    assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    assertThat(lines.subList(2, 6))
        .extracting(line -> line.substring(18, 26).strip())
        .containsExactly("old, new", "new", "old", "learns");
    assertThat(lines.getLast()).contains("a majority of each");
  }

  @Test
  void aSilentNodeIsUnreachableAndNotEmpty() {
    var member =
        new MemberView(
            pod("demo-0"),
            new Answer.Unreachable<>("connection refused"),
            OptionalLong.empty(),
            OptionalLong.empty());
    assertThat(
            MemberTable.render(plain, "demo", RaftClusterStatus.EMPTY, List.of(member)).getLast())
        .contains("unreachable")
        .doesNotContain("leader");
  }

  @Test
  void noPodsAreSaidToBeNone() {
    assertThat(MemberTable.render(plain, "demo", RaftClusterStatus.EMPTY, List.of()))
        .last()
        .isEqualTo("  no pods yet");
  }

  private static Pod pod(String name) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewStatus()
        .withPhase("Running")
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  private static Member member(int ordinal) {
    return ordinal == 0 ? MEMBER : new Member("demo-" + ordinal, new UUID(1, ordinal));
  }

  private static NodeStatus leader() {
    return status(
        MEMBER,
        new ConfigurationView(1, true, List.of(MEMBER), List.of(), List.of(), List.of()),
        1234);
  }

  private static NodeStatus status(Member member, ConfigurationView configuration, long commit) {
    return new NodeStatusBuilder(member, NodeStatus.ACTIVE, NodeStatus.LEADER)
        .cluster(Optional.of(UUID.randomUUID()), configuration)
        .term(3, Optional.of(MEMBER))
        .indexes(1233, commit, 1234)
        .revision(1200)
        .build();
  }
}
