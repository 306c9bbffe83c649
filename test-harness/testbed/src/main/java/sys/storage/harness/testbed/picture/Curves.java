package sys.storage.harness.testbed.picture;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import sys.storage.harness.linearizability.picture.Svg;

/** A line chart with one or two curves. */
public final class Curves {

  private static final int LEFT = 56;
  private static final int RIGHT = 60;
  private static final int TOP = 40;
  private static final int PLOT = 200;
  private static final int FOOT = 68;
  private static final int LINES = 4;

  /** One measured point. */
  public record Point(double x, double y) {}

  /** A curve and its name, which is drawn at the end of the curve. */
  public record Curve(String name, List<Point> points) {}

  private Curves() {}

  /**
   * Returns the chart as SVG.
   *
   * @param across the label of the horizontal axis, which starts at 0
   * @param up the label of the vertical axis, which starts at 0
   * @param curves one or two curves, each with at least one point, sorted by {@code x}
   * @param footer the environment of the measurement
   */
  public static String draw(
      String title, String across, String up, List<Curve> curves, String footer) {
    Svg svg = Chart.begin(title, footer, Chart.WIDTH, TOP + PLOT + FOOT);
    double right = most(curves, true);
    double highest = most(curves, false);
    int width = Chart.WIDTH - LEFT - RIGHT;
    for (int line = 0; line <= LINES; line++) {
      double y = TOP + PLOT * (1 - (double) line / LINES);
      double x = LEFT + (double) width * line / LINES;
      svg.line("line", LEFT, y, LEFT + width, y);
      svg.text("faint end", LEFT - 6, y + 4, number(highest * line / LINES));
      svg.text("faint middle", x, TOP + PLOT + 16, number(right * line / LINES));
    }
    svg.text("faint", LEFT, TOP - 8, up);
    svg.text("faint end", LEFT + width, TOP + PLOT + 32, across);
    for (int i = 0; i < curves.size(); i++) {
      String style = "s" + i;
      List<Point> points =
          curves.get(i).points().stream()
              .map(point ->
                  new Point(
                      LEFT + width * point.x() / right, TOP + PLOT * (1 - point.y() / highest)))
              .toList();
      String corners =
          points.stream()
              .map(point -> Svg.number(point.x()) + "," + Svg.number(point.y()))
              .collect(Collectors.joining(" "));
      svg.raw("<polyline class=\"curve %s\" points=\"%s\"/>".formatted(style, corners));
      points.forEach(point -> svg.circle(style, point.x(), point.y(), 3));
      svg.text(style, points.getLast().x() + 8, points.getLast().y() + 4, curves.get(i).name());
    }
    return svg.end();
  }

  private static double most(List<Curve> curves, boolean across) {
    return curves.stream()
        .flatMap(curve -> curve.points().stream())
        .mapToDouble(point -> across ? point.x() : point.y())
        .reduce(1e-9, Math::max);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 10 && value > 0 ? "%.1f" : "%,.0f", value);
  }
}
