package sys.storage.raftcluster.operator.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import sys.storage.harness.model.Specs;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.Annotations;

/**
 * A cluster that is made a standby, promoted, fenced and scaled at random moments, while operators
 * are killed. Once it is left alone, it must reach the role that the spec asks for.
 */
public final class Switches {

  private static final int BLOWS = 40;
  private static final int LIMIT = 250;
  private static final List<CallFault> CALL_FAULTS = List.of(CallFault.values());

  private final World world = new World(Specs.replicas(3));
  private final Run run = new Run(world);
  private final SplittableRandom random;
  private int replicas = 3;
  private boolean standby;

  public Switches(long seed) {
    random = new SplittableRandom(seed);
    world.standby.etcd = seed % 3 == 0;
  }

  /**
   * @throws Broken when a rule does not hold
   */
  public void play() {
    standby = random.nextBoolean();
    specify();
    for (int incident = 0; incident < BLOWS; incident++) {
      strike();
      for (int passes = random.nextInt(5); passes > 0; passes--) {
        run.pass();
      }
    }
    run.callFaults.calm();
    world.standby.proceed(true);
    if (world.standby.hasReplacedEtcd()) {
      standby = false;
      specify();
    }
    for (int round = 0; round < 2; round++) {
      world.standby.proceed(true);
      for (int pass = 0; pass < 15; pass++) {
        run.pass();
      }
    }
    run.untilSettled(LIMIT);
    isAsSpecified();
  }

  private void strike() {
    switch (random.nextInt(9)) {
      case 0, 1 -> {
        standby = !standby;
        specify();
      }
      case 2 -> {
        replicas = random.nextInt(1, 6);
        specify();
      }
      case 3 -> {
        if (world.raft.clusterId.isPresent()) {
          world.standby.fence();
        }
      }
      case 4 -> world.moveLeader(random.nextInt(5));
      case 5 ->
          run.callFaults.plan(
              random.nextInt(1, 4), CALL_FAULTS.get(random.nextInt(CALL_FAULTS.size())));
      case 6 -> {
        world.standby.annotated = world.standby.code();
        world.annotate(Annotations.CONFIRM, Optional.of(world.standby.annotated));
      }
      default -> world.standby.proceed(random.nextBoolean());
    }
  }

  private void specify() {
    Map<String, Object> primary =
        Map.of(
            "endpoints",
            List.of("http://primary-" + random.nextInt(2)),
            "kind",
            world.standby.etcd ? "etcd" : "");
    world.specify(
        standby
            ? Specs.edited(Specs.replicas(replicas), Map.of("replicaOf", primary))
            : Specs.replicas(replicas));
  }

  private void isAsSpecified() {
    String role = world.standby.role();
    boolean right =
        (standby ? role.equals(StandbyStatus.STANDBY) : !world.standby.copies())
            && world.raft.voters().stream()
                .allMatch(voter -> world.raft.disk(voter).access.isPresent() == standby);
    if (!right) {
      throw new Broken(
          "SettledIsAsSpecified", "replicaOf: %s, role %s; %s".formatted(standby, role, world));
    }
  }
}
