package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.model.Run;
import sys.storage.raftcluster.operator.model.World;

/** Members that have left keep their disks, and no pod comes back for them. */
class RetainedDisksTest {

  private final World world = new World(retaining(3));
  private final Run run = new Run(world);

  private static RaftClusterSpec retaining(int replicas) {
    return Specs.asked(replicas, 1, false, true);
  }

  @BeforeEach
  void twoHaveLeft() {
    run.untilSettled(60);
    world.specify(retaining(1));
    run.untilSettled(60);
    assertThat(world.leftOver()).containsExactly("data-demo-1", "data-demo-2");
    assertThat(world.podCount()).isEqualTo(1);
  }

  @Test
  void whileTheOnlyVoterDoesNotAnswer() {
    world.crash(0);
    for (int i = 0; i < 5; i++) {
      run.pass();
      assertThat(world.podCount()).isEqualTo(1);
    }
    assertThat(world.status().phase()).isEqualTo(Phase.QUORUM_LOST);
    assertThat(world.status().conditions())
        .filteredOn(condition -> condition.getReason().equals("QuorumLost"))
        .extracting(Condition::getMessage)
        .allMatch(text -> !text.contains("bring their pods back"));
  }

  @Test
  void whenTheClusterWakesUp() {
    world.specify(retaining(0));
    for (int i = 0; i < 5; i++) {
      run.pass();
    }
    assertThat(world.podCount()).isZero();
    world.specify(retaining(1));
    for (int i = 0; i < 5; i++) {
      run.pass();
      assertThat(world.podCount()).isLessThanOrEqualTo(1);
    }
    assertThat(world.status().phase()).isEqualTo(Phase.READY);
  }
}
