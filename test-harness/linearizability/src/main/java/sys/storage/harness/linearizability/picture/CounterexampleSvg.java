package sys.storage.harness.linearizability.picture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.verdict.Verdict;

/**
 * Draws a violation as an SVG image for use in documents. Each client has a lane, and each
 * operation is a bar. The time axis preserves order but not scale, so that every label fits.
 */
public final class CounterexampleSvg {

  private static final int LANE = 44;
  private static final int LEFT = 90;
  private static final int TOP = 34;
  private static final int LETTER = 7;

  private CounterexampleSvg() {}

  /** Returns the SVG document. */
  public static <I, O> String of(Model<?, I, O> model, Verdict.Violation<I, O> violation) {
    List<Operation<I, O>> operations = violation.counterexample().operations();
    List<String> clients = new ArrayList<>();
    TreeSet<Long> times = new TreeSet<>();
    int longest = 8;
    for (Operation<I, O> operation : operations) {
      if (!clients.contains(operation.client())) {
        clients.add(operation.client());
      }
      times.add(operation.callTime());
      if (operation.isOk()) {
        times.add(operation.returnTime());
      }
      longest = Math.max(longest, model.describe(operation.input(), operation.output()).length());
    }
    List<Long> order = List.copyOf(times);
    int step = LETTER * longest + 16;
    int width = LEFT + step * Math.max(1, order.size()) + 20;
    int height = TOP + LANE * clients.size() + 12;
    Set<Long> blocked = new HashSet<>();
    violation.explanation().blocked().forEach(it -> blocked.add(it.id()));
    var svg = new Svg(width, height, " font-family=\"sans-serif\" font-size=\"12\"");
    svg.raw(
        """
        <defs><linearGradient id="fade"><stop offset="0" stop-color="var(--yellow)"/><stop offset="1" stop-color="var(--yellow)" stop-opacity="0.05"/></linearGradient></defs>
        <text x="8" y="18" font-weight="bold">not linearizable: %s</text>\
        """
            .formatted(Svg.escaped(String.valueOf(violation.partition()))));
    for (int lane = 0; lane < clients.size(); lane++) {
      int y = TOP + lane * LANE + LANE / 2;
      svg.raw(
          """
          <line x1="%d" x2="%d" y1="%d" y2="%d" stroke="var(--line)"/><text x="%d" y="%d" text-anchor="end" fill="var(--faint)">%s</text>\
          """
              .formatted(LEFT, width - 8, y, y, LEFT - 8, y + 4, Svg.escaped(clients.get(lane))));
    }
    for (Operation<I, O> operation : operations) {
      int from = LEFT + step * order.indexOf(operation.callTime());
      int to = operation.isOk() ? LEFT + step * order.indexOf(operation.returnTime()) : width - 12;
      String colour =
          operation.isInfo()
              ? "url(#fade)"
              : blocked.contains(operation.id()) ? "var(--bad)" : "var(--blue)";
      int y = TOP + clients.indexOf(operation.client()) * LANE + 8;
      svg.raw(
          """
          <rect x="%d" y="%d" width="%d" height="%d" rx="3" fill="%s"/><text x="%d" y="%d" fill="%s">%s</text>\
          """
              .formatted(
                  from,
                  y,
                  Math.max(6, to - from),
                  LANE - 16,
                  colour,
                  from + 6,
                  y + 18,
                  operation.isInfo() ? "var(--text)" : "var(--back)",
                  Svg.escaped(model.describe(operation.input(), operation.output()))));
    }
    return svg.end();
  }
}
