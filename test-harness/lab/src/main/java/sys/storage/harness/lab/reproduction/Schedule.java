package sys.storage.harness.lab.reproduction;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.lab.reproduction.Script.Deed;

/** A fixed sequence of steps on a cluster that shows why a rule of the protocol is needed. */
interface Schedule {

  String KEY = "k";

  /** Returns a short name, such as {@code bug1}. */
  String name();

  /** Returns one sentence that says what the schedule demonstrates. */
  String title();

  /** Returns the unsafe mode in which the bug occurs. */
  String unsafeMode();

  /** Returns the essential steps. If any one of them is skipped, the bug must not be reproduced. */
  List<Deed> deeds();

  /**
   * Runs the schedule, and records the clients' operations in the history for the checker.
   *
   * @param unsafe whether the cluster runs in the unsafe mode; otherwise this run is the control
   * @return the conflict in an unsafe run; empty for a clean control
   * @throws NotReproduced if a precondition does not hold
   */
  Optional<Evidence> play(Script script, boolean unsafe);

  /** Returns the result of a successful verification: nothing is missing. */
  static Optional<String> proved() {
    return Optional.empty();
  }

  /** Makes a member the leader. */
  static void lead(Script script, Deed deed, int member) {
    Scene scene = script.scene();
    script.step(
        deed,
        () ->
            scene.within(
                Script.PATIENCE,
                () -> {
                  Optional<Integer> leader = leaderAmong(scene, Set.of(0, 1, 2));
                  if (leader.isPresent() && leader.get() != member) {
                    scene.transferLeadership(leader.get(), member);
                  }
                  return leader.filter(it -> it == member).isPresent();
                }),
        () ->
            scene.look(member).filter(Seen::leads).isPresent()
                ? proved()
                : Optional.of(scene.name(member) + " does not lead"));
  }

  /** Returns the leader with the highest term among the given members. */
  static Optional<Integer> leaderAmong(Scene scene, Set<Integer> members) {
    record Leader(int member, long term) {}
    return members.stream()
        .flatMap(member ->
            scene.look(member).filter(Seen::leads).stream()
                .map(seen -> new Leader(member, seen.term())))
        .max((a, b) -> Long.compare(a.term(), b.term()))
        .map(Leader::member);
  }

  /** Partitions two sides from each other. */
  static void cut(Script script, Deed deed, Set<Integer> left, Set<Integer> right) {
    Scene scene = script.scene();
    script.step(
        deed,
        () -> {
          scene.cut(left, right);
          script.timeline().cut(scene, left, right);
        },
        () -> scene.openWay(left, right));
  }
}
