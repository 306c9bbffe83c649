package sys.storage.harness.lab.demo;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.harness.linearizability.picture.Svg;
import sys.storage.harness.testbed.figures.Pauses;
import sys.storage.harness.testbed.figures.Throughput;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.Operation;
import sys.storage.harness.testbed.picture.Chart;

/**
 * Draws a run as an SVG chart: its verdict, the acknowledged writes per second with the kills, and
 * the steps with their pauses. The SVG is self-contained, and follows the viewer's light or dark
 * colour scheme.
 */
public final class Picture {

  private static final int WIDTH = 960;
  private static final int LEFT = 56;
  private static final int RIGHT = 16;
  private static final int TOP = 72;
  private static final int CHART = 170;
  private static final int ROW = 20;
  private static final int BUCKETS = 220;
  private static final String CSS =
      """
      .verdict { font-size: 16px; font-weight: 600 } .passed { fill: var(--good) }
      .failed, text.kill { fill: var(--bad) } line.kill { stroke: var(--bad); stroke-dasharray: 4 3 }
      .writes { fill: var(--good); opacity: .6 } .step { fill: var(--panel); stroke: var(--blue) }
      """;

  private final Window load;
  private final double[] series;
  private final List<Step> steps;
  private final int clients;
  private final DemoResult result;
  private final Pauses pauses;

  /** A note on the CPU usage of other processes; empty unless the machine was busy. */
  private final String others;

  /** Returns the SVG, or empty if the run did not complete its load phase. */
  public static Optional<String> of(DemoResult result) {
    return result.measured().load().map(load -> new Picture(result, load).svg());
  }

  private Picture(DemoResult result, Window load) {
    this.result = result;
    this.pauses = Pauses.of(result.operations());
    this.load = load;
    this.series = Throughput.series(result.operations(), load, BUCKETS);
    this.steps =
        result.steps().stream().filter(step -> load.contains(step.window().fromNanos())).toList();
    this.clients = result.measured().clients();
    this.others =
        result
            .measured()
            .processor()
            .filter(_ -> result.machineWasBusy())
            .map(it -> "; others used %.0f %% of the processor".formatted(it.othersShare() * 100))
            .orElse("");
  }

  private String svg() {
    int height = TOP + CHART + 28 + ROW * steps.size() + 8;
    double highest = Math.max(1, Arrays.stream(series).max().orElse(1));
    var svg =
        new Svg(
            WIDTH,
            height,
            "Acknowledged writes per second while a cluster is scaled and killed",
            Chart.CSS + CSS);
    svg.text(result.passed() ? "verdict passed" : "verdict failed", LEFT, 22, verdict());
    svg.text(
        "faint",
        LEFT,
        42,
        "Acknowledged writes per second of %d clients%s%s".formatted(clients, sharing(), others));
    svg.text("faint", 4, TOP + 4, String.format(Locale.ROOT, "%,.0f", highest));
    svg.text("faint", 4, TOP + CHART, "0");
    svg.line("line", LEFT, TOP + CHART, WIDTH - RIGHT, TOP + CHART);
    svg.raw("<path class=\"writes\" d=\"%s\"/>".formatted(area(highest)));
    seconds(svg);
    result.measured().kills().forEach(kill -> kill(svg, kill));
    for (int i = 0; i < steps.size(); i++) {
      step(svg, steps.get(i), TOP + CHART + 28 + ROW * i);
    }
    return svg.end();
  }

  /** Memory is known only for members on this machine. */
  private String sharing() {
    return result
        .measured()
        .processor()
        .filter(_ -> !result.measured().residentBytes().isEmpty())
        .map(it ->
            ". They share %d cores with all members, so each further member lowers the rate"
                .formatted(it.cores()))
        .orElse("");
  }

  private String verdict() {
    long writes = result.operations().stream().filter(Operation::acknowledgedPut).count();
    return result.passed()
        ? String.format(
            Locale.ROOT,
            "None of %,d acknowledged writes was lost. The longest pause was %s.",
            writes,
            Narrator.seconds(pauses.longestNanos(load)))
        : "The demo failed: see its report.";
  }

  private void kill(Svg svg, Measurements.Kill kill) {
    int x = x(kill.atNanos());
    svg.line("kill", x, TOP - 14, x, TOP + CHART);
    svg.text("kill end", x - 4, TOP - 5, kill.victim() + " is killed");
  }

  private String area(double highest) {
    String tops =
        IntStream.range(0, BUCKETS)
            .mapToObj(i -> {
              double from = LEFT + (double) plotWidth() * i / BUCKETS;
              double to = LEFT + (double) plotWidth() * (i + 1) / BUCKETS;
              double y = TOP + CHART * (1 - series[i] / highest);
              return String.format(Locale.ROOT, "L%.1f %.1fL%.1f %.1f", from, y, to, y);
            })
            .collect(Collectors.joining());
    return "M%d %d%sL%d %dZ".formatted(LEFT, TOP + CHART, tops, WIDTH - RIGHT, TOP + CHART);
  }

  private void seconds(Svg svg) {
    long length = load.nanos() / 1_000_000_000;
    for (long second = 0; second <= length; second += 10) {
      int x = x(load.fromNanos() + second * 1_000_000_000);
      svg.line("line", x, TOP + CHART, x, TOP + CHART + 4);
      svg.text("faint", x + 3, TOP + CHART + 14, second + " s");
    }
  }

  private void step(Svg svg, Step step, int y) {
    int from = x(step.window().fromNanos());
    int to = Math.max(from + 2, x(Math.min(step.window().toNanos(), load.toNanos())));
    svg.rect("step", from, y, to - from, ROW - 6);
    String label =
        "%s: longest pause %s"
            .formatted(step.name(), Narrator.seconds(pauses.longestNanos(step.window())));
    boolean left = to > WIDTH / 2;
    svg.text(left ? "end" : "", left ? from - 6 : to + 6, y + ROW - 9, label);
  }

  private int x(long atNanos) {
    return (int) (LEFT + plotWidth() * (double) (atNanos - load.fromNanos()) / load.nanos());
  }

  private static int plotWidth() {
    return WIDTH - LEFT - RIGHT;
  }
}
