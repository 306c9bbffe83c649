package sys.storage.harness.testbed.picture;

import java.util.List;
import sys.storage.harness.linearizability.picture.Svg;

/** A horizontal bar chart. Each bar shows a median, with a line from the minimum to the maximum. */
public final class Bars {

  private static final int LEFT = 320;
  private static final int RIGHT = 130;
  private static final int TOP = 32;
  private static final int ROW = 22;
  private static final int BAR = 12;
  private static final int FOOT = 28;

  /** An upper estimate of a character's average width, because the viewer chooses the font. */
  private static final int LETTER = 7;

  /**
   * One bar.
   *
   * @param group 0 to 2; bars of the same group have the same colour
   * @param text the value with its unit
   */
  public record Bar(
      String name, int group, double least, double median, double most, String text) {}

  private Bars() {}

  /**
   * Returns the chart as SVG.
   *
   * @param bars at least one bar, all in the same unit
   * @param footer the environment of the measurement
   */
  public static String draw(String title, List<Bar> bars, String footer) {
    int longest = bars.stream().mapToInt(bar -> bar.name().length()).max().orElse(0);
    int left = Math.max(LEFT, LETTER * longest + 16);
    Svg svg = Chart.begin(title, footer, Chart.WIDTH + left - LEFT, TOP + ROW * bars.size() + FOOT);
    double highest = Math.max(1e-9, bars.stream().mapToDouble(Bar::most).max().orElse(1));
    double scale = (Chart.WIDTH - LEFT - RIGHT) / highest;
    for (int row = 0; row < bars.size(); row++) {
      Bar bar = bars.get(row);
      double top = TOP + ROW * row;
      double middle = top + BAR / 2.0;
      svg.text("end", left - 8, top + BAR - 2, bar.name());
      svg.rect("s" + bar.group(), left, top, Math.max(1, bar.median() * scale), BAR);
      if (bar.least() < bar.most()) {
        svg.line("range", left + bar.least() * scale, middle, left + bar.most() * scale, middle);
      }
      svg.text("", left + bar.most() * scale + 8, top + BAR - 2, bar.text());
    }
    return svg.end();
  }
}
