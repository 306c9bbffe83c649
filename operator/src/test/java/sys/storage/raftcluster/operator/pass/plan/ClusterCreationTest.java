package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.holds;
import static sys.storage.raftcluster.operator.pass.plan.Scene.CLUSTER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.successor;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A cluster is bootstrapped once, with one voter, and only when nobody remembers it. */
class ClusterCreationTest {

  private static final UUID FORMER = new UUID(43, 0);

  @Test
  void theIdentityIsRecordedFirst() {
    assertThat(new Scene().notBootstrapped().clusterIdNotRecorded().plan())
        .isEqualTo(new Action.RecordClusterId(Optional.empty()));
  }

  @Test
  void thenTheFirstPodAloneIsBootstrapped() {
    assertThat(new Scene().notBootstrapped().plan())
        .isEqualTo(
            new Action.Bootstrap(
                new Action.Addressee("demo-0", "10.0.0.0", CLUSTER, 0), member(0)));
  }

  @Test
  void orItGetsTheBackupThatTheClusterIsToBeginWith() {
    assertThat(new Scene().notBootstrapped().restores().plan())
        .isEqualTo(
            new Action.Restore(new Action.Addressee("demo-0", "10.0.0.0", CLUSTER, 0), member(0)));
    assertThat(new Scene().restores().plan())
        .as("once bootstrapped")
        .isEqualTo(new Action.Settled());
    holds(
        new Scene().notBootstrapped().restores().inheritedClaim(2).silentNode(2),
        HoldReason.WAITING_FOR_PODS);
  }

  @Test
  void theOtherPodsAreNotWaitedFor() {
    assertThat(new Scene().notBootstrapped().noPod(1).silentNode(2).plan())
        .isInstanceOf(Action.Bootstrap.class);
  }

  @Test
  void theFirstPodIsWaitedFor() {
    holds(new Scene().notBootstrapped().silentNode(0), HoldReason.WAITING_FOR_PODS);
    holds(new Scene().notBootstrapped().noPod(0), HoldReason.WAITING_FOR_PODS);
  }

  @Test
  void aClusterBeginsOnADiskThatStays() {
    assertThat(new Scene().notBootstrapped().claimDeletedUnderPod(0).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, deletion -> assertThat(deletion.pod()).isEqualTo("demo-0"));
    assertThat(new Scene().notBootstrapped().noClaim(0).plan())
        .isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void aClaimOfAFormerClusterIsAskedBeforeAnythingIsBootstrapped() {
    holds(
        new Scene().notBootstrapped().inheritedClaim(2).silentNode(2), HoldReason.WAITING_FOR_PODS);
    holds(new Scene().notBootstrapped().inheritedClaim(2).noPod(2), HoldReason.WAITING_FOR_PODS);
  }

  @Test
  void theClusterOfKeptClaimsIsTakenOver() {
    assertThat(former().plan()).isEqualTo(new Action.RecordClusterId(Optional.of(FORMER)));
  }

  @Test
  void claimsOfTwoClustersAreNotTakenOver() {
    holds(former().running(1), HoldReason.FOREIGN_DATA);
  }

  /** The identity that was drawn for a resource over claims of an older one. */
  private static Scene former() {
    return new Scene()
        .ofAnotherCluster(0)
        .ofAnotherCluster(1)
        .ofAnotherCluster(2)
        .inCluster(FORMER)
        .bootstrapNotRecorded();
  }

  @Test
  void aClusterIsNeverBootstrappedTwice() {
    holds(
        new Scene()
            .leaderless()
            .blank(0, successor(0))
            .blank(1, successor(1))
            .blank(2, successor(2)),
        HoldReason.NO_LEADER);
  }

  @Test
  void aNodeThatRemembersAClusterPreventsClusterCreation() {
    holds(new Scene().notBootstrapped().running(2), HoldReason.NO_LEADER);
  }
}
