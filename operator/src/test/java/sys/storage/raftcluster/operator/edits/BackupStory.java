package sys.storage.raftcluster.operator.edits;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Broken;

/** Puts random obstacles in the way of a cluster's backups, and then removes them all. */
public final class BackupStory {

  /** How many disturbances one story has. */
  public static final int CHAPTERS = 5;

  private static final int STEPS_TO_RECOVER = 10;
  private static final List<BackupObstacle> OBSTACLES = List.of(BackupObstacle.values());
  private static final Duration MOMENT = Duration.ofSeconds(5);

  /** Each is just beyond one of the operator's limits. */
  private static final List<Duration> PAUSES =
      List.of(
          Duration.ofSeconds(40),
          Duration.ofMinutes(3),
          Duration.ofMinutes(11),
          Duration.ofMinutes(61),
          Duration.ofMinutes(125),
          Duration.ofHours(31));

  private final BackupWorld world = new BackupWorld();
  private final BackupRules rules = new BackupRules(world);
  private final List<String> told = new ArrayList<>();

  /**
   * Plays one story.
   *
   * @throws Broken when a rule does not hold
   */
  public void play(long seed) {
    var random = new SplittableRandom(seed);
    world.reset();
    told.clear();
    try {
      world.order("first", false);
      for (int step = random.nextInt(4); step > 0; step--) {
        step(MOMENT);
      }
      for (int chapter = 0; chapter < CHAPTERS; chapter++) {
        told.add(disturb(random, "n" + chapter));
        step(PAUSES.get(random.nextInt(PAUSES.size())));
        if (random.nextBoolean()) {
          step(MOMENT);
        }
      }
      recover();
    } catch (Broken e) {
      throw new Broken(e.rule(), "after %s: %s".formatted(told, e.getMessage()));
    }
  }

  private void step(Duration time) {
    told.add(time.toString());
    world.step(time);
    rules.check();
  }

  private String disturb(SplittableRandom random, String name) {
    return switch (random.nextInt(16)) {
      case 0 -> tell("another Secret", () -> world.changeSecret(name));
      case 1 ->
          tell(
              "another bucket",
              () -> world.patch("backup: {destination: {s3: {bucket: %s}}}".formatted(name)));
      case 2 -> {
        String pod = random.nextBoolean() ? "demo-archive" : "demo-drill";
        yield tell("foreign " + pod, () -> world.runForeignPod(pod, ""));
      }
      // Without the right to record results, nothing tells an old RaftBackup from a new one.
      case 3 -> isRecorded() ? tell("dropped statuses", world::dropStatuses) : "nothing";
      case 4 -> {
        boolean orphan = random.nextBoolean();
        yield tell(orphan ? "adopted" : "recreated", () -> world.recreateCluster(orphan));
      }
      case 5 -> tell("new cluster ID", world::newClusterId);
      case 6 ->
          tell(
              "hibernation toggled",
              () -> world.patch(world.isHibernated() ? "replicas: 3" : "replicas: 0"));
      case 7 ->
          tell(
              "drained",
              () ->
                  world
                      .ownPods()
                      .forEach(it -> world.store.remove(BackupStore.PODS, Meta.name(it))));
      case 8 -> {
        boolean unconfirmed = random.nextBoolean();
        yield tell("ordered " + name, () -> world.order(name, unconfirmed));
      }
      default -> {
        BackupObstacle obstacle = OBSTACLES.get(random.nextInt(OBSTACLES.size()));
        yield tell(obstacle.name(), () -> world.obstacles.add(obstacle));
      }
    };
  }

  private boolean isRecorded() {
    return !world.has(BackupObstacle.OLD_ROLES);
  }

  private static String tell(String what, Runnable deed) {
    deed.run();
    return what;
  }

  private void recover() {
    told.add("no obstacles");
    world.removeObstacles();
    world.patch("replicas: 3");
    // A backup or a drill may just fail of the obstacles. The next one is due an hour later.
    for (int step = 0; step < 2 * STEPS_TO_RECOVER; step++) {
      step(step % STEPS_TO_RECOVER == 1 ? Duration.ofMinutes(61) : MOMENT);
      if (rules.untrue().isEmpty()) {
        return;
      }
    }
    throw new Broken("ConditionsRecover", rules.untrue().toString());
  }
}
