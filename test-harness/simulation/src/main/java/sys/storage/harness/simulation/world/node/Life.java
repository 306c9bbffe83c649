package sys.storage.harness.simulation.world.node;

import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.world.timeline.Timeline;

/**
 * The lifetime of one process. The process's scheduled actions wait while it is paused and are
 * dropped once it has ended.
 */
final class Life {

  private final Timeline timeline;
  private List<Runnable> heldTimers = new ArrayList<>();
  private List<Runnable> heldInput = new ArrayList<>();
  private boolean paused;
  private boolean over;

  Life(Timeline timeline) {
    this.timeline = timeline;
  }

  /** The current simulated time. */
  long nowNanos() {
    return timeline.nowNanos();
  }

  /** Schedules an action on one of the process's own timers. */
  void after(long delayNanos, Runnable what) {
    timeline.after(delayNanos, () -> runOrHold(what, heldTimers));
  }

  /** Handles external input now, or on resumption if the process is paused. */
  void now(Runnable what) {
    runOrHold(what, heldInput);
  }

  private void runOrHold(Runnable what, List<Runnable> held) {
    if (paused) {
      held.add(what);
    } else if (!over) {
      what.run();
    }
  }

  /** Pauses the process, as a long garbage collection would. Its clocks keep running. */
  void pause() {
    paused = true;
  }

  /**
   * Ends the pause. Threads may wake up in any order.
   *
   * @param inputFirst whether threads that read sockets run before threads that wait on timers
   */
  void resume(boolean inputFirst) {
    paused = false;
    var waited = new ArrayList<Runnable>();
    waited.addAll(inputFirst ? heldInput : heldTimers);
    waited.addAll(inputFirst ? heldTimers : heldInput);
    heldTimers = new ArrayList<>();
    heldInput = new ArrayList<>();
    waited.forEach(what -> after(0, what));
  }

  boolean isPaused() {
    return paused;
  }

  void end() {
    over = true;
    paused = false;
    heldTimers.clear();
    heldInput.clear();
  }

  boolean isOver() {
    return over;
  }
}
