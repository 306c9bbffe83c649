package sys.storage.raftcluster.operator.model;

import static sys.storage.raftcluster.api.Annotations.FORCE_NEW_CLUSTER;
import static sys.storage.raftcluster.api.Annotations.REPLACE_MEMBER;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;

/**
 * A user gives a command while a tool applies a fixed manifest at any moment, also in the middle of
 * a pass. A passing outage follows. All must end as it does without the syncs.
 */
public final class Syncs {

  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final int PASSES = 50;

  private enum Scenario {
    REPLACEMENT_IN_GIT,
    REPLACEMENT_BY_HAND,
    REPLACEMENT_BY_HAND_OVER_ONE_IN_GIT,
    LOST_CLAIM_AFTER_REPLACEMENT_IN_GIT,
    RECOVERY_IN_GIT,
    RECOVERY_BY_HAND,
    NEEDLESS_RECOVERY_IN_GIT
  }

  private final World world = new World(Specs.replicas(3));
  private final Run run = new Run(world);
  private final Map<String, String> manifest = new TreeMap<>();
  private final SplittableRandom moments;
  private final boolean syncing;

  private Syncs(long seed, boolean syncing) {
    this.moments = new SplittableRandom(seed);
    this.syncing = syncing;
  }

  /**
   * Plays one scenario with syncs, and one without.
   *
   * @throws Broken when the outcomes differ
   */
  public static void compare(long seed) {
    Scenario scenario = Scenario.values()[Math.floorMod(seed, Scenario.values().length)];
    int ordinal = new SplittableRandom(seed).nextInt(3);
    List<Object> expected = new Syncs(seed, false).play(scenario, ordinal);
    List<Object> found = new Syncs(seed, true).play(scenario, ordinal);
    if (!found.equals(expected)) {
      throw new Broken(
          "SyncsChangeNoOutcome",
          "seed %d, %s: %s instead of %s".formatted(seed, scenario, found, expected));
    }
  }

  private List<Object> play(Scenario scenario, int ordinal) {
    run.untilSettled(PASSES);
    String member = world.names.pod(ordinal);
    List<Integer> others = List.of((ordinal + 1) % 3, (ordinal + 2) % 3);
    switch (scenario) {
      case REPLACEMENT_IN_GIT -> commit(REPLACE_MEMBER, member);
      case REPLACEMENT_BY_HAND -> byHand(REPLACE_MEMBER, member);
      case REPLACEMENT_BY_HAND_OVER_ONE_IN_GIT -> {
        commit(REPLACE_MEMBER, member);
        passes(PASSES);
        byHand(REPLACE_MEMBER, world.names.pod(others.getFirst()));
      }
      case LOST_CLAIM_AFTER_REPLACEMENT_IN_GIT -> {
        commit(REPLACE_MEMBER, member);
        passes(PASSES);
        world.deleteClaimUnderPod(others.getFirst());
      }
      case RECOVERY_IN_GIT -> {
        others.forEach(world::crash);
        commit(FORCE_NEW_CLUSTER, world.recoveryOrder(member));
      }
      case RECOVERY_BY_HAND -> {
        others.forEach(world::crash);
        byHand(FORCE_NEW_CLUSTER, world.recoveryOrder(member));
      }
      case NEEDLESS_RECOVERY_IN_GIT -> {
        if (syncing) {
          commit(FORCE_NEW_CLUSTER, world.recoveryOrder(member));
        }
      }
    }
    passes(PASSES);
    others.forEach(world::crash);
    passes(10);
    world.recoverAll();
    passes(10);
    return List.of(world.effects(), world.status().clusterId(), milestones());
  }

  /** A repeated or abandoned command shows in these events. */
  private List<Reason> milestones() {
    Set<Reason> wanted =
        Set.of(
            ProgressReason.REPLACEMENT_BEGINS,
            ProgressReason.MEMBER_REPLACED,
            ProgressReason.RECOVERY_BEGINS,
            ProgressReason.RECOVERED);
    return world.writes.notices().stream()
        .map(ClusterEvent::reason)
        .filter(wanted::contains)
        .toList();
  }

  private void commit(String annotation, String value) {
    if (syncing) {
      manifest.put(annotation, value);
      sync();
    } else {
      byHand(annotation, value);
    }
  }

  /**
   * Sets the annotation, and holds syncs back until the operator has noted the command. An earlier
   * sync would remove the command unseen.
   */
  private void byHand(String annotation, String value) {
    run.callFaults.calm();
    world.annotate(annotation, Optional.of(value));
    for (int i = 0; i < PASSES; i++) {
      if (run.pass().filter(Action.Annotate.class::isInstance).isPresent()) {
        return;
      }
    }
    throw new Broken("CommandsBegin", "%s=%s; %s".formatted(annotation, value, world));
  }

  private void passes(int count) {
    int rarity = 1 + moments.nextInt(12);
    for (int i = 0; i < count; i++) {
      if (syncing && moments.nextInt(rarity) == 0) {
        if (moments.nextBoolean()) {
          sync();
        } else {
          run.callFaults.freeze(1 + moments.nextInt(2), this::sync);
        }
      }
      run.pass();
    }
  }

  /** Restores what the manifest has and, like Flux, removes what a person has added. */
  private void sync() {
    for (String command : List.of(REPLACE_MEMBER, FORCE_NEW_CLUSTER)) {
      set(command, Optional.ofNullable(manifest.get(command)));
    }
    set(
        LAST_APPLIED,
        Optional.of(
            manifest.entrySet().stream()
                .map(it -> "\"%s\":\"%s\"".formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining(",", "{\"metadata\":{\"annotations\":{", "}}}"))));
  }

  private void set(String annotation, Optional<String> value) {
    if (!world.annotation(annotation).equals(value)) {
      world.annotate(annotation, value);
    }
  }
}
