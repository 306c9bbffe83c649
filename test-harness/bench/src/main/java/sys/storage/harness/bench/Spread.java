package sys.storage.harness.bench;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import sys.storage.harness.testbed.picture.Bars;

/** The minimum, median and maximum of several runs. */
record Spread(double least, double median, double most) {

  /**
   * Summarises one value of each run.
   *
   * @param runs must not be empty
   */
  static <T> Spread of(Collection<T> runs, ToDoubleFunction<T> figure) {
    double[] sorted = runs.stream().mapToDouble(figure).sorted().toArray();
    if (sorted.length == 0) {
      throw new IllegalArgumentException("nothing was measured");
    }
    int middle = sorted.length / 2;
    double median =
        sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    return new Spread(sorted[0], median, Arrays.stream(sorted).max().orElseThrow());
  }

  /**
   * Converts this spread to a bar of a chart.
   *
   * @param group bars of the same group have the same colour
   * @param format the format string for the median, including the unit
   */
  Bars.Bar bar(String name, int group, String format) {
    return new Bars.Bar(
        name, group, least, median, most, String.format(Locale.ROOT, format, median));
  }

  String text(String unit) {
    return least == most
        ? String.format(Locale.ROOT, "%,.2f %s", median, unit)
        : String.format(Locale.ROOT, "%,.2f %s (%,.2f to %,.2f)", median, unit, least, most);
  }
}
