package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.operator.model.CallFault;
import sys.storage.raftcluster.operator.model.Run;
import sys.storage.raftcluster.operator.model.World;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;

/** A move of storage in the planner's model, whose safety rules check every step. */
class StorageMoveTest {

  private static final int LIMIT = 120;
  private static final Map<String, Object> FAST = Map.of("storageClassName", "fast");
  private static final Map<String, Object> SMALL = Map.of("storageSize", "512Mi");

  @Test
  @Tag("long")
  void eachMemberMovesOnceWhereverTheOperatorIsKilled() {
    Run undisturbed = asked(3, FAST);
    int before = undisturbed.callFaults.calls();
    int calls = undisturbed.untilSettled(LIMIT).callFaults.calls() - before;
    assertThat(calls).isGreaterThan(30);
    for (int call = 1; call <= calls; call++) {
      Run run = asked(3, FAST);
      run.callFaults.plan(call, CallFault.KILLED_AFTER);
      run.untilSettled(LIMIT);
      assertThat(run.world.storage.classes()).containsExactly("fast", "fast", "fast");
      assertThat(run.world.effects()).filteredOn(it -> it.startsWith("EnterJoint")).hasSize(3);
      assertThat(run.world.storage.hasProbe()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aSmallClusterMovesOnceItHasThreeVoters(int voters) {
    Run run = asked(voters, FAST);
    stops(run, "scale to 3 first");
    edit(run, Map.of("replicas", 3));
    assertThat(run.untilSettled(LIMIT).world.storage.classes()).containsOnly("fast");
  }

  @Test
  void aHibernatedClusterMovesOnceItWakes() {
    Run run = asked(3, Map.of("storageClassName", "fast", "replicas", 0));
    stops(run, "raise spec.replicas");
    edit(run, Map.of("replicas", 3));
    assertThat(run.untilSettled(LIMIT).world.storage.classes()).containsOnly("fast");
  }

  @Test
  void dataThatDoesNotFitStaysAndTheNeededSizeIsNamed() {
    Run run = asked(3, SMALL);
    run.world.storage.dataBytes = Optional.of(300L << 20);
    stops(run, "at least 768Mi");
  }

  @Test
  void membersOfAnOldImageChangeTheirClassButDoNotShrink() {
    Run run = asked(3, SMALL);
    run.world.storage.dataBytes = Optional.empty();
    stops(run, "upgrade spec.image");
    edit(run, Map.of("storageSize", "1Gi", "storageClassName", "fast"));
    assertThat(run.untilSettled(LIMIT).world.storage.classes()).containsOnly("fast");
  }

  @Test
  void aVolumeThatCannotBeRetainedIsLeftToTheUser() {
    Run run = asked(3, Map.of("storageClassName", "fast", "retainStorage", true));
    stops(run, "claim data-demo-1: set that volume's reclaim policy");
    run.world.deleteClaimUnderPod(1);
    assertThat(hold(run)).contains("claim data-demo-2");
    assertThat(run.world.storage.classes()).containsExactly("standard", "fast", "standard");
  }

  @Test
  void theProbeNoticesThatRequestsAreRoundedUp() {
    Run run = asked(3, SMALL);
    run.world.storage.smallestBytes = 1 << 30;
    stops(run, "a request for 512Mi into 1Gi");
  }

  @Test
  void aSuccessorThatIsRoundedUpIsNotReplacedAgain() {
    Run run = asked(3, SMALL);
    untilFirstDeletion(run);
    run.world.storage.smallestBytes = 1 << 30;
    assertThat(hold(run)).contains("has not planned to replace it");
    assertThat(run.actions).filteredOn(Action.DeleteClaim.class::isInstance).hasSize(1);
  }

  @Test
  void aSuccessorThatCannotRunStopsTheMove() {
    Run run = asked(5, FAST);
    untilFirstDeletion(run);
    for (int pass = 0; pass < LIMIT; pass++) {
      run.world.cannotRun(1, "the volume is read-only");
      run.pass();
    }
    assertThat(run.world.storage.classes()).containsOnlyOnce("fast");
    assertThat(run.actions).filteredOn(Action.DeleteClaim.class::isInstance).hasSize(1);
  }

  private static Run asked(int voters, Map<String, ?> fields) {
    Run run = new Run(new World(Specs.replicas(voters))).untilSettled(LIMIT);
    run.world.effects().clear();
    edit(run, Map.of("replaceVolumes", true));
    edit(run, fields);
    return run;
  }

  private static void edit(Run run, Map<String, ?> fields) {
    run.world.specify(Specs.edited(run.world.spec(), fields));
  }

  private static void untilFirstDeletion(Run run) {
    assertThat(
            Stream.generate(run::pass)
                .limit(LIMIT)
                .flatMap(Optional::stream)
                .filter(Action.DeleteClaim.class::isInstance)
                .findFirst())
        .isPresent();
  }

  private static void stops(Run run, String advice) {
    assertThat(hold(run)).contains(advice);
    assertThat(run.actions).noneMatch(Action.DeleteClaim.class::isInstance);
  }

  /** Why the operator refuses to go on, after it has done all that it can. */
  private static String hold(Run run) {
    for (int pass = 0; pass < LIMIT; pass++) {
      run.pass();
    }
    assertThat(run.actions.getLast()).isInstanceOf(Action.Hold.class);
    var hold = (Action.Hold) run.actions.getLast();
    assertThat(hold.reason()).isEqualTo(HoldReason.STORAGE_MOVE_REFUSED);
    return hold.text();
  }
}
