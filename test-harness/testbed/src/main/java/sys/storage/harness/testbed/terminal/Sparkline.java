package sys.storage.harness.testbed.terminal;

/** Renders a series of numbers as one line of bars, scaled to the largest number. */
public final class Sparkline {

  private static final String BARS = " ▁▂▃▄▅▆▇█";

  private Sparkline() {}

  /**
   * Renders a series. Zero becomes a space, and any positive value gets at least the lowest bar.
   */
  public static String of(double[] series) {
    double greatest = 0;
    for (double value : series) {
      greatest = Math.max(greatest, value);
    }
    var line = new StringBuilder();
    for (double value : series) {
      int height =
          value <= 0 ? 0 : (int) Math.clamp(Math.ceil(value / greatest * 8), 1, BARS.length() - 1);
      line.append(BARS.charAt(height));
    }
    return line.toString();
  }
}
