package sys.storage.harness.lab.reproduction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import sys.storage.raft.client.Member;

/**
 * Runs the steps of a schedule. A step consists of an action and a verification of its effect. The
 * verification also runs if the action is skipped, which shows that the verification can fail.
 */
final class Script {

  /** Long enough for a real Kubernetes cluster, where pods wait for volumes and for scheduling. */
  static final Duration PATIENCE = Duration.ofSeconds(45);

  private final Scene scene;
  private final Timeline timeline;
  private final Duration patience;
  private final Optional<String> leftOut;

  /**
   * Creates a script for one run.
   *
   * @param patience how long to wait for the effect of a step
   * @param leftOut the name of a step whose action is skipped
   */
  Script(Scene scene, Timeline timeline, Duration patience, Optional<String> leftOut) {
    this.scene = scene;
    this.timeline = timeline;
    this.patience = patience;
    this.leftOut = leftOut;
  }

  Scene scene() {
    return scene;
  }

  Timeline timeline() {
    return timeline;
  }

  /** The name and description of a {@link #step}. A run can skip a step by its name. */
  record Deed(String name, String text) {}

  /**
   * Runs the action of a step, and waits for its effect.
   *
   * @param proof returns empty once the effect is visible, and otherwise describes what is missing
   * @throws NotReproduced if the effect is not visible in time
   */
  void step(Deed deed, Runnable action, Supplier<Optional<String>> proof) {
    long startNanos = timeline.now();
    if (!isLeftOut(deed)) {
      action.run();
    }
    var missing = new AtomicReference<>("");
    boolean proved =
        scene.within(
            patience,
            () -> {
              Optional<String> lacking = proof.get();
              lacking.ifPresent(text -> missing.set(text));
              return lacking.isEmpty();
            });
    if (!proved) {
      throw new NotReproduced(
          "%s: %s, within %d s".formatted(deed.text(), missing.get(), patience.toSeconds()));
    }
    timeline.step(startNanos, deed.text());
  }

  boolean isLeftOut(Deed deed) {
    return leftOut.filter(deed.name()::equals).isPresent();
  }

  /** Throws {@link NotReproduced} unless a precondition holds. */
  void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new NotReproduced(otherwise);
    }
  }

  /** Returns a member's current status. */
  Seen see(int member) {
    return scene
        .look(member)
        .orElseThrow(() -> new NotReproduced(scene.name(member) + " does not answer"));
  }

  /** Waits for a condition, and throws {@link NotReproduced} on a timeout. */
  void await(String what, BooleanSupplier holds) {
    require(
        scene.within(patience, holds), "%s: not within %d s".formatted(what, patience.toSeconds()));
  }

  /** Observes a condition for the given time, and returns true if it never held. */
  boolean never(Duration watch, BooleanSupplier happens) {
    return !scene.within(watch, happens);
  }

  /**
   * Records the majorities that explain a member's next response. During a partition, only the
   * voters on the member's side count.
   */
  private void countMajorities(int at) {
    var side = new HashSet<Member>();
    for (int member : timeline.sideOf(at)) {
      scene
          .look(member)
          .ifPresent(seen -> side.add(new Member(scene.name(member), seen.incarnation())));
    }
    if (!side.isEmpty()) {
      scene
          .look(at)
          .ifPresent(seen -> timeline.counted(scene.name(at), Majority.neededBy(seen, side)));
    }
  }

  /** Writes at one member, and records the write in the history. */
  Reply put(int at, String key, String value) {
    countMajorities(at);
    return timeline.put(scene.name(at), key, value, () -> scene.put(at, key, value));
  }

  /** Makes a write that must be acknowledged, and returns the index of its entry. */
  long acknowledged(int at, String key, String value) {
    return switch (put(at, key, value)) {
      case Reply.Written(long index, long _) -> index;
      case Reply.Refused(String why) -> throw notAcknowledged(at, key, value, why);
      case Reply.Unknown(String why) -> throw notAcknowledged(at, key, value, why);
      case Reply.Read read ->
          throw new IllegalStateException("unexpected result of a write: " + read);
    };
  }

  private NotReproduced notAcknowledged(int at, String key, String value, String why) {
    return new NotReproduced(
        "PUT %s=%s at %s was not acknowledged: %s".formatted(key, value, scene.name(at), why));
  }

  /** Reads linearizably at one member, and records the read in the history. */
  Reply get(int at, String key) {
    countMajorities(at);
    return timeline.get(scene.name(at), key, () -> scene.get(at, key));
  }

  /** Makes a read that must succeed, and returns the value. */
  Optional<String> answered(int at, String key) {
    return switch (get(at, key)) {
      case Reply.Read(Optional<String> value, long _) -> value;
      case Reply.Refused(String why) -> throw notAnswered(at, key, why);
      case Reply.Unknown(String why) -> throw notAnswered(at, key, why);
      case Reply.Written written ->
          throw new IllegalStateException("unexpected result of a read: " + written);
    };
  }

  private NotReproduced notAnswered(int at, String key, String why) {
    return new NotReproduced(
        "GET %s at %s was not answered: %s".formatted(key, scene.name(at), why));
  }

  /** Retries a read at one member until the read succeeds. */
  Optional<String> answeredInTime(int at, String key) {
    var answers = new ArrayList<Optional<String>>();
    await(
        "an answer of %s to GET %s".formatted(scene.name(at), key),
        () -> {
          if (get(at, key) instanceof Reply.Read(Optional<String> value, long _)) {
            answers.add(value);
            return true;
          }
          return false;
        });
    return answers.getLast();
  }
}
