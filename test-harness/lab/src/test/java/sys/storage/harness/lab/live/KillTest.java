package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.cluster.MemberView;

@Tag("cluster")
@Tag("slow")
@Live
class KillTest {

  @Test
  void killingAnySingleNodeAndThenAllAtOnceLosesNothing(Clusters clusters) throws IOException {
    TestCluster test = clusters.create("kill", 3);
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(200);
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        MemberView victim = test.members().get(ordinal);
        test.kill(List.of(victim));
        test.awaitThat(victim.name() + " is another process", () -> restarted(test, victim));
        test.awaitReady(3);
        test.awaitWrites(100);
      }
      List<MemberView> all = test.answeringMembers();
      test.kill(all);
      for (MemberView victim : all) {
        test.awaitThat(victim.name() + " is another process", () -> restarted(test, victim));
      }
      test.awaitReady(3);
      test.awaitWrites(100);
      assertThat(test.answeringMembers())
          .extracting(TestCluster::incarnation)
          .isEqualTo(all.stream().map(TestCluster::incarnation).toList());
    }
    test.assertNothingLost();
  }

  private static boolean restarted(TestCluster test, MemberView victim) {
    return test.members().stream()
        .anyMatch(member ->
            member.name().equals(victim.name())
                && member.term() >= 0
                && (Restarts.of(member.pod()) > Restarts.of(victim.pod())
                    || !uid(member).equals(uid(victim))));
  }

  private static String uid(MemberView member) {
    return member.pod().getMetadata().getUid();
  }
}
