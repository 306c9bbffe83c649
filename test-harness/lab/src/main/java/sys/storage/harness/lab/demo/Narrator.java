package sys.storage.harness.lab.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Prints each step of the script as it runs: its name, the equivalent user command, a progress line
 * (on a terminal only), and its duration.
 */
final class Narrator {

  private static final long PROGRESS_INTERVAL_MILLIS = 200;

  private final Terminal terminal;
  private final HistoryRecorder history;
  private final StageLog stages;
  private final List<Step> steps = new ArrayList<>();

  Narrator(Terminal terminal, HistoryRecorder history, StageLog stages) {
    this.terminal = terminal;
    this.history = history;
    this.stages = stages;
  }

  /** Returns the completed steps, in order. */
  List<Step> steps() {
    return List.copyOf(steps);
  }

  /** Prints a remark within a step. */
  void say(String text) {
    terminal.line("           " + text);
  }

  /** Prints the equivalent user command for an action within a step. */
  void command(String command) {
    say(terminal.paint(Ink.COMMAND, "$ " + command));
  }

  /**
   * Runs one step.
   *
   * @param command the equivalent user command; empty if there is none
   * @param work returns once the step has taken effect, and throws {@link StepFailed} otherwise
   */
  <T> T step(String name, String command, Supplier<T> work) {
    long startNanos = history.nowNanos();
    terminal.line();
    terminal.line("%8s   %s".formatted(seconds(startNanos), terminal.paint(Ink.STRONG, name)));
    if (!command.isEmpty()) {
      command(command);
    }
    T result;
    try {
      result = withProgress(startNanos, work);
    } catch (StepFailed e) {
      say(terminal.paint(Ink.BAD, "not done after " + seconds(history.nowNanos() - startNanos)));
      throw e;
    }
    var window = new Window(startNanos, history.nowNanos());
    var step = new Step(name, window, stages.within(window));
    steps.add(step);
    String stageText = step.stageText();
    say(
        terminal.paint(Ink.GOOD, "done in " + seconds(window.nanos()))
            + (stageText.isEmpty() ? "" : terminal.paint(Ink.FAINT, "   " + stageText)));
    return result;
  }

  private <T> T withProgress(long startNanos, Supplier<T> work) {
    var running = new AtomicBoolean(true);
    Thread progress =
        Thread.ofVirtual()
            .start(() -> {
              long acknowledged = history.acknowledgedPuts();
              long atNanos = startNanos;
              while (running.get()) {
                Await.pause(PROGRESS_INTERVAL_MILLIS);
                long now = history.nowNanos();
                long count = history.acknowledgedPuts();
                double rate = (count - acknowledged) * 1e9 / Math.max(1, now - atNanos);
                acknowledged = count;
                atNanos = now;
                if (running.get()) {
                  terminal.progress(progressLine(now - startNanos, rate));
                }
              }
            });
    try {
      return work.get();
    } finally {
      running.set(false);
      try {
        progress.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      terminal.eraseProgress();
    }
  }

  private String progressLine(long nanos, double rate) {
    String stage = stages.latest();
    return "           … %s%s%s"
        .formatted(
            seconds(nanos),
            stage.isEmpty() ? "" : "   " + stage,
            rate > 0 ? String.format(Locale.ROOT, "   %,.0f writes/s", rate) : "");
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, nanos < 10_000_000_000L ? "%.2f s" : "%.1f s", nanos / 1e9);
  }
}
