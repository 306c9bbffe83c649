package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.operator.model.Run;
import sys.storage.raftcluster.operator.model.World;

class ContainerLimitsTest {

  @Test
  void aMemberThatDoesNotFitItsLimitsIsNamedWhileItSaysSo() {
    var world = new World(Specs.replicas(3));
    Run run = new Run(world).untilSettled(200);

    world.limitProblem(2, Optional.of("raise the limit"));
    run.pass();
    assertThat(world.status().phase()).isEqualTo(Phase.READY);
    assertThat(world.status().conditions())
        .map(it -> String.join(" ", it.getType(), it.getStatus(), it.getReason(), it.getMessage()))
        .contains("Degraded True LimitsTooLow demo-2: raise the limit");

    world.limitProblem(2, Optional.empty());
    run.pass();
    assertThat(world.status().conditions()).noneMatch(it -> it.getReason().equals("LimitsTooLow"));
  }
}
