package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Programs;

/** This operator meets a cluster whose release is too old for a rolling upgrade. */
@Live
@Isolated("it replaces the operator of all tests")
@EnabledIfSystemProperty(named = Programs.EARLIER_RELEASE, matches = ".+")
class TooOldReleaseTest {

  private static final Duration ROLL_OUT = Duration.ofMinutes(3);

  @Test
  void aSkippedReleaseCostsOneUnreadyMemberAndCanBeUndone(Laboratory laboratory, Clusters clusters)
      throws IOException {
    TestCluster test = takenOver("skipped", laboratory, clusters);
    List<String> before = pods(test);

    try (FollowingLoad _ = test.startLoad()) {
      setImage(test, Programs.NODE_IMAGE);
      test.awaitThat(
          "a member of this release runs, and the status objects",
          ROLL_OUT,
          () ->
              needsUpgrade(test)
                  && test.answeringMembers().stream().anyMatch(TooOldReleaseTest::isNew));
      test.awaitWrites(500);

      assertThat(test.members())
          .filteredOn(TooOldReleaseTest::isNew)
          .singleElement()
          .matches(member -> !member.ready());
      assertThat(pods(test)).filteredOn(before::contains).as("the old pods").hasSize(2);

      setImage(test, Programs.EARLIER_IMAGE);
      test.awaitThat(
          "three old members are ready",
          ROLL_OUT,
          () -> test.members().stream().filter(it -> it.ready() && !isNew(it)).count() == 3);
      test.awaitWrites(100);
    }
    test.assertNothingLost();
  }

  @Test
  void membersThatWereAllStoppedStartWithThisRelease(Laboratory laboratory, Clusters clusters)
      throws IOException {
    TestCluster test = takenOver("stopped", laboratory, clusters);
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);
    }

    test.cluster().scale(0);
    test.awaitThat("the pods are gone", ROLL_OUT, () -> pods(test).isEmpty());
    setImage(test, Programs.NODE_IMAGE);
    test.cluster().scale(3);

    test.awaitReady(3);
    assertThat(test.members()).allMatch(TooOldReleaseTest::isNew);
    test.assertNothingLost();
  }

  private static TestCluster takenOver(String name, Laboratory laboratory, Clusters clusters)
      throws IOException {
    var earlier = new EarlierRelease(laboratory, clusters);
    TestCluster test = earlier.create(name, 3, "");
    earlier.stopOperator();
    earlier.upgradeDefinitions();
    laboratory.startOperator();
    test.awaitThat("the status asks for an upgrade", () -> needsUpgrade(test));
    return test;
  }

  private static boolean needsUpgrade(TestCluster test) {
    return test.cluster().status().conditions().stream()
        .anyMatch(it -> it.getReason().equals("UpgradeNeeded"));
  }

  private static boolean isNew(MemberView member) {
    return member.pod().getSpec().getContainers().getFirst().getImage().equals(Programs.NODE_IMAGE);
  }

  private static List<String> pods(TestCluster test) {
    return test.cluster().pods().stream().map(it -> it.getMetadata().getUid()).toList();
  }

  private static void setImage(TestCluster test, String image) {
    test.cluster().patch("{\"spec\":{\"image\":\"%s\"}}".formatted(image));
  }
}
