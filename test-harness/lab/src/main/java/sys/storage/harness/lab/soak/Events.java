package sys.storage.harness.lab.soak;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sys.storage.harness.linearizability.format.Note;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Prints the faults and scaling steps, records them in the history, and counts them. Only those
 * that took effect are counted. Thread-safe.
 */
final class Events {

  private static final String FAULTS = "faults";
  private static final String SCALING = "scaling";

  private final HistoryRecorder history;
  private final Terminal terminal;
  private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
  private final List<String> ineffective = new ArrayList<>();
  private int scalings;

  Events(HistoryRecorder history, Terminal terminal) {
    this.history = history;
    this.terminal = terminal;
  }

  Note faultBegun(FaultKind kind, String text) {
    synchronized (this) {
      faults.merge(kind, 1, Integer::sum);
    }
    return history.begin(FAULTS, kind + ": " + text);
  }

  void faultEnded(Note begun) {
    history.end(begun);
    tell(begun);
  }

  /** Records a fault that could not be injected, or had no effect. */
  void ineffective(FaultKind kind, String why) {
    synchronized (this) {
      ineffective.add(kind + ": " + why);
    }
    say("not made: %s: %s".formatted(kind, why));
  }

  Note scalingBegun(String text) {
    return history.begin(SCALING, text);
  }

  void scalingEnded(Note begun) {
    synchronized (this) {
      scalings++;
    }
    history.end(begun);
    tell(begun);
  }

  void say(String text) {
    terminal.line("%s  %s".formatted(seconds(history.nowNanos()), text));
  }

  private void tell(Note begun) {
    terminal.line(
        "%s  %-8s %s  (%s)"
            .formatted(
                seconds(begun.time()),
                begun.lane(),
                begun.text(),
                seconds(history.nowNanos() - begun.time()).strip()));
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%7.1f s", nanos / 1e9);
  }

  synchronized Map<FaultKind, Integer> faults() {
    return Map.copyOf(faults);
  }

  synchronized int faultsMade() {
    return faults.values().stream().mapToInt(Integer::intValue).sum();
  }

  synchronized List<String> ineffective() {
    return List.copyOf(ineffective);
  }

  synchronized int scalings() {
    return scalings;
  }
}
