package sys.storage.harness.simulation.display.picture;

import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Maps times to vertical positions. Each drawn moment has a row. A long wait makes its row a little
 * taller, but not to scale, because an election takes a thousand times as long as a message.
 */
final class TimeAxis {

  private static final int ROW = 14;
  private static final int NARROW_ROW = 7;
  private static final double LONGEST_WAIT = 26;
  private static final double MILLI = 1e6;

  private final TreeMap<Long, Double> places = new TreeMap<>();
  private final double end;

  /**
   * @param moments the times that get a row
   * @param labelled the times whose row has a label
   */
  TimeAxis(double top, Set<Long> moments, Set<Long> labelled) {
    double y = top;
    long before = moments.stream().mapToLong(Long::longValue).min().orElse(0);
    for (long moment : new TreeSet<>(moments)) {
      double waited = Math.log1p((moment - before) / MILLI) * 6;
      y += (labelled.contains(moment) ? ROW : NARROW_ROW) + Math.min(LONGEST_WAIT, waited);
      places.put(moment, y);
      before = moment;
    }
    end = y + ROW;
  }

  double y(long nanos) {
    var place = places.floorEntry(nanos);
    return place == null ? places.firstEntry().getValue() : place.getValue();
  }

  /** The y coordinate below the last row. */
  double end() {
    return end;
  }
}
