package sys.storage.harness.simulation.script.play;

import java.util.function.Consumer;
import sys.storage.harness.simulation.world.timeline.Timeline;

/** Writes a timestamped, human-readable trace of a scenario. */
final class Account {

  private final Timeline timeline;
  private final Consumer<String> reader;

  Account(Timeline timeline, Consumer<String> reader) {
    this.timeline = timeline;
    this.reader = reader;
  }

  /** Traces a step that is being carried out. */
  void step(String step) {
    tell(step);
  }

  /** Traces an effect of a step, indented below it. */
  void seen(String node, String what) {
    tell("    " + node + ": " + what);
  }

  private void tell(String what) {
    reader.accept("%12.3f ms  %s".formatted(timeline.nowNanos() / 1e6, what));
  }
}
