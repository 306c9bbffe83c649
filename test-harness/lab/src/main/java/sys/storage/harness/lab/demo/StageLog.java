package sys.storage.harness.lab.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import sys.storage.harness.testbed.figures.Window;

/** Collects the stages that a watch on the cluster reports. Thread-safe. */
final class StageLog {

  private final LongSupplier clockNanos;
  private final List<Step.Stage> stages = new ArrayList<>();

  StageLog(LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
  }

  /** Records that a stage begins now, unless the latest stage has the same name. */
  synchronized void begin(String name) {
    if (stages.isEmpty() || !stages.getLast().name().equals(name)) {
      stages.add(new Step.Stage(name, clockNanos.getAsLong()));
    }
  }

  /** Returns the stages that began within the window, in order. */
  synchronized List<Step.Stage> within(Window window) {
    return stages.stream().filter(stage -> window.contains(stage.atNanos())).toList();
  }

  /** Returns the name of the latest stage, or an empty string if there is none. */
  synchronized String latest() {
    return stages.isEmpty() ? "" : stages.getLast().name();
  }
}
