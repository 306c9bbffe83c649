package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raftcluster.operator.model.Incident;
import sys.storage.raftcluster.operator.model.Incidents;
import sys.storage.raftcluster.operator.model.LaggingVoterStory;
import sys.storage.raftcluster.operator.model.Layout;
import sys.storage.raftcluster.operator.model.Rare;
import sys.storage.raftcluster.operator.model.Search;
import sys.storage.raftcluster.operator.model.Sequence;

/**
 * Whatever users, machines, networks, killers and other operators do to a cluster, in whatever
 * order: the safety rules hold at each step, and once all leave it alone it becomes what was asked
 * for last. {@code make suite NAME=test-planner SEQUENCES=n} runs it at length, each time with
 * other incidents.
 */
@Tag("long")
class PlannerModelTest {

  /** So many sequences, half of them for each search, meet everything. */
  private static final long ENOUGH = 4_000;

  private static final Search SEARCH =
      new Search(
          Long.getLong("planner.seed", TestSeed.VALUE),
          Integer.getInteger("planner.sequences", 120));

  @Test
  void theRulesHoldAndAClusterThatIsLeftAloneSettles() {
    SEARCH.play(_ -> Optional.empty(), Incidents::any);
  }

  @Test
  void theRulesHoldWhileNodesAndZonesFail() {
    SEARCH.play(random -> Optional.of(Layout.any(random)), Incidents::anyWithMoves);
  }

  @Test
  void eachNodeIsReplacedInTurnUnderAMinimalSpec() {
    var incidents = new ArrayList<Incident>();
    for (int node = 0; node < 3; node++) {
      incidents.addAll(List.of(new Incident.ReplaceNode(0), new Incident.Passes(30)));
    }
    Sequence sequence = Sequence.minimalOn(new Layout(3, 0, Layout.Volumes.LOCAL, true));
    List<String> before = sequence.world().disks();
    sequence.play(incidents);
    assertThat(sequence.world().disks()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void aLaggingVoterIsNotRestartedWhileTheQuorumNeedsIt() {
    LaggingVoterStory.play();
  }

  /** Under a hung kubelet, a voter that is being replaced still answers the leader. */
  @Test
  void aScaleInDoesNotCountOnAVoterThatIsLosingItsDisk() {
    Sequence.on(new Layout(5, 3, Layout.Volumes.ZONAL, false))
        .play(
            List.of(
                new Incident.Passes(5),
                new Incident.Replicas(2),
                new Incident.DrainNode(0),
                new Incident.NodesReadable(true),
                new Incident.HangKubelet(0),
                new Incident.Passes(4)));
  }

  /** A voter's pod stays terminating just after the operator has cleared a removed member away. */
  @Test
  void theDeletionOfAnotherPodExcusesNoOutage() {
    Sequence.on(new Layout(6, 0, Layout.Volumes.LOCAL, true))
        .play(
            List.of(
                new Incident.HangKubelet(0),
                new Incident.Passes(4),
                new Incident.AddNode(6),
                new Incident.Drain(1, 2),
                new Incident.Passes(6),
                new Incident.Passes(7),
                new Incident.LateReadiness(0, 5),
                new Incident.Passes(4),
                new Incident.RetainStorage(false),
                new Incident.Passes(3),
                new Incident.Drain(0, 1),
                new Incident.Passes(5),
                new Incident.Volumes("standard", 2, true),
                new Incident.Passes(8),
                new Incident.Replicas(2),
                new Incident.Passes(14),
                new Incident.KillNode(2),
                new Incident.Volumes("standard", 1, true),
                new Incident.Passes(5),
                new Incident.ReplaceNode(0),
                new Incident.DrainNode(6),
                new Incident.Passes(10),
                new Incident.CutOff(0)));
  }

  /** A voter whose claim was deleted under its pod would lose its disk with the pod. */
  @Test
  void aClusterThatSleepsKeepsItsDisks() {
    new Sequence()
        .play(
            List.of(
                new Incident.Passes(5),
                new Incident.DeleteClaimUnderPod(0),
                new Incident.Passes(3),
                new Incident.StaleClaims(5),
                new Incident.Replicas(0)));
  }

  /** A call that begins a cluster and arrives late would found a second one on an empty disk. */
  @Test
  void aLateBootstrapSparesTheDiskOfASuccessor() {
    new Sequence()
        .play(
            List.of(
                new Incident.Passes(3),
                new Incident.NoRoom(2),
                new Incident.Replace(0),
                new Incident.Wipe(6),
                new Incident.Overtaken(4, new Incident.Recover(), 11),
                new Incident.Passes(4)));
  }

  /**
   * A pod whose claim was deleted is spared for its voter, not for the learner of the same name.
   */
  @Test
  void aSuccessorThatCannotRunIsReplacedThoughItsClaimWasDeleted() {
    new Sequence()
        .play(
            List.of(
                new Incident.Passes(12),
                new Incident.Wipe(1),
                new Incident.Passes(2),
                new Incident.NewTemplate(false),
                new Incident.LosePod(1),
                new Incident.Passes(2),
                new Incident.DeleteClaimUnderPod(1)));
  }

  /** An informer that is late would hide that only the pod keeps the claim alive. */
  @Test
  void aPodIsNotRestartedOnAClaimThatWasDeletedUnseen() {
    new Sequence()
        .play(
            List.of(
                new Incident.Replicas(1),
                new Incident.Passes(4),
                new Incident.NewTemplate(false),
                new Incident.StaleWorkload(8),
                new Incident.StaleClaims(7),
                new Incident.LosePod(2),
                new Incident.DeleteClaimUnderPod(0),
                new Incident.Drain(3, 1),
                new Incident.Passes(1),
                new Incident.Crash(3),
                new Incident.Passes(2)));
  }

  /** A new voter has not been ready yet when the leader goes, and the next template cannot run. */
  @Test
  void aVoterThatHasJustStartedIsSparedThoughItsTemplateIsOutdated() {
    new Sequence()
        .play(
            List.of(
                new Incident.Passes(13),
                new Incident.Silence(1),
                new Incident.Passes(1),
                new Incident.Crash(0),
                new Incident.NewTemplate(false),
                new Incident.Paused(false),
                new Incident.Passes(5)));
  }

  /** A member that does not know that it was removed would found a second cluster. */
  @Test
  void aMemberThatMissedItsRemovalDoesNotGoOnAlone() {
    new Sequence()
        .play(
            List.of(
                new Incident.Replicas(6),
                new Incident.Overtaken(1, new Incident.Crash(4), 13),
                new Incident.StaleClaims(2),
                new Incident.Passes(4),
                new Incident.Replicas(5),
                new Incident.ScaleByHand(0),
                new Incident.StaleWorkload(1),
                new Incident.Passes(10),
                new Incident.Replicas(1),
                new Incident.LosePod(5),
                new Incident.Passes(4),
                new Incident.Replicas(7),
                new Incident.ForceNewCluster(3, Incident.Others.SPLIT_OFF),
                new Incident.Replicas(6),
                new Incident.NoRoom(6),
                new Incident.Passes(7)));
  }

  /** The only member that answers was removed before the pod's member became a voter. */
  @Test
  void anOutdatedConfigurationDoesNotJustifyLosingADisk() {
    new Sequence()
        .play(
            List.of(
                new Incident.Passes(6),
                new Incident.StaleClaims(7),
                new Incident.Meanwhile(4, new Incident.DeleteClaimUnderPod(1)),
                new Incident.Passes(11),
                new Incident.Replicas(2),
                new Incident.Passes(5),
                new Incident.Recover(),
                new Incident.Crash(1),
                new Incident.NewTemplate(true),
                new Incident.Silence(0),
                new Incident.Passes(6)));
  }

  @AfterAll
  static void everythingWasMet() {
    System.out.printf(
        "planner: %,d sequences kept all rules, in %,d passes%n",
        SEARCH.sequences(), SEARCH.passes());
    for (Rare rare : Rare.values()) {
      System.out.printf("  %-80s %,9d%n", rare, SEARCH.met().getOrDefault(rare, 0));
    }
    if (SEARCH.sequences() >= ENOUGH) {
      assertThat(SEARCH.met().keySet()).containsExactlyInAnyOrder(Rare.values());
    }
  }
}
