package sys.storage.harness.lab.soak;

import java.time.Duration;
import java.util.Set;
import sys.storage.harness.testbed.history.HistoryRecorder;

/** Decides when the faults and the scaling end, and announces a longer run once. Thread-safe. */
final class RunLength {

  private final SoakOptions options;
  private final HistoryRecorder history;
  private final Events events;
  private final long startNanos = System.nanoTime();
  private boolean announced;

  RunLength(SoakOptions options, HistoryRecorder history, Events events) {
    this.options = options;
    this.history = history;
    this.events = events;
  }

  synchronized boolean continues() {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    long answered = history.answered();
    Set<FaultKind> injected = events.faults().keySet();
    boolean continues = options.continues(elapsed, answered, injected);
    if (continues && !announced && elapsed.compareTo(options.duration()) >= 0) {
      announced = true;
      events.say(
          "the run is extended: it still needs %,d operations and %d kinds of fault"
              .formatted(
                  Math.max(0, options.leastOperations() - answered),
                  options.missingFaults(injected).size()));
    }
    return continues;
  }
}
