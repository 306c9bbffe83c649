package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.model.Run;
import sys.storage.raftcluster.operator.model.Syncs;
import sys.storage.raftcluster.operator.model.World;

/** Commands under a tool that applies a manifest again and again. */
@Tag("long")
class SyncModelTest {

  private static final int LIMIT = 80;

  @Test
  void aSyncChangesNoOutcome() {
    long first = Long.getLong("planner.seed", TestSeed.VALUE);
    // A comparison takes many more passes than a sequence. Seven in a row cover all scenarios.
    LongStream.range(0, Math.max(21, Long.getLong("planner.sequences", 0) / 20))
        .parallel()
        .forEach(i -> Syncs.compare(first + i));
  }

  @Test
  void aReplacementThatWaitsCanBeWithdrawn() {
    Run run = new Run(new World(Specs.replicas(3))).untilSettled(LIMIT);
    List<String> disks = run.world.disks();
    run.world.crash(2);
    run.world.annotate(Annotations.REPLACE_MEMBER, Optional.of("demo-1"));
    passUntil(run, Annotations.REPLACEMENT, true);
    run.world.annotate(Annotations.REPLACE_MEMBER, Optional.empty());
    passUntil(run, Annotations.REPLACEMENT, false);
    run.world.recoverAll();
    assertThat(run.untilSettled(LIMIT).world.disks()).isEqualTo(disks);
  }

  @Test
  void aRecoveryWithoutItsRequestWaitsForTheRestartingSurvivor() {
    Run run = new Run(new World(Specs.replicas(3)).showNodes()).untilSettled(LIMIT);
    String former = run.world.status().clusterId();
    run.world.crash(0);
    run.world.crash(2);
    run.world.annotate(Annotations.FORCE_NEW_CLUSTER, Optional.of("demo-1/" + former));
    for (int i = 0; i < LIMIT && !run.world.effects().contains("ForceNewCluster demo-1"); i++) {
      run.pass();
    }
    run.world.crash(1);
    run.world.annotate(Annotations.FORCE_NEW_CLUSTER, Optional.empty());
    run.pass();
    run.pass();
    run.world.recoverAll();
    run.untilSettled(LIMIT);
    assertThat(run.world.status().clusterId()).isNotEqualTo(former);
    assertThat(run.world.voters()).hasSize(3);
  }

  @Test
  void aRequestInGitThatIsOverwrittenHalfwayDoesNotRunAgain() {
    Run run = new Run(new World(Specs.replicas(3))).untilSettled(LIMIT);
    List<String> first = run.world.disks();
    sync(run, Optional.of("demo-1"));
    for (int i = 0; i < LIMIT && run.world.disks().containsAll(first); i++) {
      run.pass();
    }
    assertThat(run.world.annotation(Annotations.REPLACEMENT).orElseThrow()).contains("demo-1/");
    run.world.annotate(Annotations.REPLACE_MEMBER, Optional.of("demo-2"));
    List<String> disks = run.untilSettled(LIMIT).world.disks();

    sync(run, Optional.of("demo-1"));

    assertThat(run.untilSettled(LIMIT).world.disks()).isEqualTo(disks);
  }

  @Test
  void theRollbackOfAFailedRevisionRepeatsNoReplacement() {
    Run run = new Run(new World(Specs.replicas(3))).untilSettled(LIMIT);
    sync(run, Optional.of("demo-1"));
    List<String> disks = run.untilSettled(LIMIT).world.disks();

    sync(run, Optional.empty());
    run.world.specify(Specs.edited(Specs.replicas(3), Map.of("electionTimeoutMs", 700)));
    run.world.crash(2);
    for (int i = 0; i < 4; i++) {
      run.pass();
    }
    sync(run, Optional.of("demo-1"));
    run.world.specify(Specs.replicas(3));
    run.world.recoverAll();
    assertThat(run.untilSettled(LIMIT).world.disks()).isEqualTo(disks);

    sync(run, Optional.empty());
    passUntil(run, Annotations.REPLACEMENT, false);
  }

  @Test
  void theRollbackOfAnotherRequestRepeatsNoReplacement() {
    Run run = new Run(new World(Specs.replicas(3))).untilSettled(LIMIT);
    sync(run, Optional.of("demo-1"));
    String disk = run.untilSettled(LIMIT).world.disks().get(1);
    sync(run, Optional.of("demo-2"));
    run.pass();
    assertThat(run.world.annotation(Annotations.REPLACEMENT).orElseThrow()).contains("demo-2/");

    sync(run, Optional.of("demo-1"));

    assertThat(run.untilSettled(LIMIT).world.disks()).contains(disk);
  }

  private static void sync(Run run, Optional<String> member) {
    String entry =
        member.map(it -> "\"%s\":\"%s\"".formatted(Annotations.REPLACE_MEMBER, it)).orElse("");
    run.world.annotate(Annotations.REPLACE_MEMBER, member);
    run.world.annotate(
        "kubectl.kubernetes.io/last-applied-configuration",
        Optional.of("{\"metadata\":{\"annotations\":{%s}}}".formatted(entry)));
  }

  private static void passUntil(Run run, String annotation, boolean present) {
    for (int i = 0; i < LIMIT && run.world.annotation(annotation).isPresent() != present; i++) {
      run.pass();
    }
    assertThat(run.world.annotation(annotation).isPresent()).as(annotation).isEqualTo(present);
  }
}
