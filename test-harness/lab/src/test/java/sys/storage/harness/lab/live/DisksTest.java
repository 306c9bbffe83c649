package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.operator.workload.ClaimOwner;
import sys.storage.raftcluster.operator.workload.Labels;

/** Disks belong to the user, whatever others do to the objects around them. */
@Tag("cluster")
@Tag("slow")
@Live
class DisksTest {

  private static final int WRITES = 50;

  private static void write(TestCluster test) {
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(WRITES);
    }
  }

  private static List<Optional<UUID>> disks(TestCluster test) {
    return test.answeringMembers().stream().map(TestCluster::incarnation).toList();
  }

  private static List<String> podUids(TestCluster test) {
    return test.cluster().pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }

  private static List<PersistentVolumeClaim> claims(Laboratory laboratory, String cluster) {
    return laboratory
        .kubernetes()
        .persistentVolumeClaims()
        .inNamespace("default")
        .withLabel(Labels.CLUSTER, cluster)
        .list()
        .getItems();
  }

  @Test
  void aStatefulSetThatSomebodyDeletesCostsNoDisk(Laboratory laboratory, Clusters clusters)
      throws IOException {
    TestCluster test = clusters.create("headless", 3);
    write(test);
    List<Optional<UUID>> before = disks(test);
    var set =
        laboratory.kubernetes().apps().statefulSets().inNamespace("default").withName("headless");
    String uid = set.get().getMetadata().getUid();
    List<String> oldPods = podUids(test);
    set.delete();
    test.awaitThat(
        "another StatefulSet",
        () -> set.get() != null && !set.get().getMetadata().getUid().equals(uid));
    // The old members go on answering for a few seconds while they stop.
    test.awaitThat("the old pods are gone", () -> Collections.disjoint(oldPods, podUids(test)));
    test.awaitThat(
        "three new pods are ready",
        () -> test.members().stream().filter(MemberView::ready).count() == 3);
    test.awaitReady(3);
    assertThat(disks(test)).isEqualTo(before);
    test.assertNothingLost();
  }

  @Test
  void disksThatAreKeptWhileTheClusterSleepsBelongToTheNextOne(
      Laboratory laboratory, Clusters clusters) throws IOException {
    TestCluster test = clusters.create("keeper", 3);
    write(test);
    List<Optional<UUID>> before = disks(test);
    test.cluster().scale(0);
    test.awaitThat(
        "all pods are gone",
        () ->
            test.cluster().status().phase() == Phase.HIBERNATED && test.cluster().pods().isEmpty());
    test.deleteResource();
    assertThat(claims(laboratory, "keeper"))
        .hasSize(3)
        .allSatisfy(claim -> {
          assertThat(claim.getMetadata().getOwnerReferences()).isEmpty();
          assertThat(claim.getMetadata().getLabels()).doesNotContainKey(Labels.INSTANCE);
        });
    test.create(3);
    assertThat(disks(test)).isEqualTo(before);
    test.assertNothingLost();
    test.awaitThat(
        "the claims belong to the new resource",
        () ->
            claims(laboratory, "keeper").stream()
                .allMatch(claim ->
                    test.cluster()
                        .resource()
                        .orElseThrow()
                        .getMetadata()
                        .getUid()
                        .equals(claim.getMetadata().getAnnotations().get(ClaimOwner.MARK))));
  }
}
