package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.model.Run;
import sys.storage.raftcluster.operator.model.World;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;

class CooldownTest {

  @Test
  void countsFromTheEndOfTheLastChange() {
    var world = new World(spec(3));
    Run run = new Run(world).untilSettled(200);
    world.specify(spec(5));
    run.untilSettled(200);
    assertThat(run.actions).as("a new cluster has no cooldown").noneMatch(CooldownTest::waits);

    world.specify(spec(3));
    run.untilSettled(200);

    // Each pass takes a second, and is made by a new operator.
    Action lastWait = run.actions.stream().filter(CooldownTest::waits).toList().getLast();
    int start = run.actions.lastIndexOf(lastWait) + 1;
    int end = start - 1;
    while (!(run.actions.get(end) instanceof Action.LeaveJoint)) {
      end--;
    }
    assertThat(start - end).isEqualTo(60);
  }

  private static boolean waits(Action action) {
    return action instanceof Action.Hold hold && hold.reason() == HoldReason.RATE_LIMITED;
  }

  private static RaftClusterSpec spec(int replicas) {
    return Specs.edited(
        Specs.replicas(replicas),
        Map.of("reconfig", Map.of("rateLimit", "1/s", "maxParallel", 1, "cooldownSeconds", 60)));
  }
}
