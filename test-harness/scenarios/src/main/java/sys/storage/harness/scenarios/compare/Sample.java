package sys.storage.harness.scenarios.compare;

import java.time.Duration;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import sys.storage.harness.scenarios.laboratory.LaboratoryException;

/**
 * What one store did with so many clients at a time.
 *
 * @param processorMicros of all members together, for one operation
 * @param fsyncs of all members together, for one operation
 */
public record Sample(
    String store,
    Access access,
    int inFlight,
    double perSecond,
    double p50Millis,
    double p99Millis,
    double processorMicros,
    double fsyncs) {

  /**
   * @param before what the members had done when it began
   * @throws LaboratoryException when the store has made fewer writes than it has answered
   */
  static Sample of(
      Contender contender,
      Access access,
      int inFlight,
      Duration length,
      Histogram micros,
      Usage before) {
    Usage used = contender.store().usage().since(before);
    long answered = micros.getTotalCount();
    if (answered == 0 || (access == Access.WRITE && used.writes() < answered)) {
      throw new LaboratoryException(
          "%s answered %,d %s, but its metrics count %,d writes"
              .formatted(contender.name(), answered, access, used.writes()));
    }
    long done = Math.max(answered, used.writes()); // The last answers come when nobody counts.
    return new Sample(
        contender.name(),
        access,
        inFlight,
        answered * 1e9 / length.toNanos(),
        micros.getValueAtPercentile(50) / 1e3,
        micros.getValueAtPercentile(99) / 1e3,
        used.processorNanos() / 1e3 / done,
        (double) used.fsyncs() / done);
  }

  /** What was asked, of whom, and by how many. */
  public String name() {
    return "%s, %s, %d in flight".formatted(store, access, inFlight);
  }

  /** For a person. */
  public String text() {
    return String.format(
        Locale.ROOT,
        "%-19s %,7.0f/s   p50 %.1f ms   p99 %.1f ms   %,.0f us of processor   %.2f fsyncs",
        store,
        perSecond,
        p50Millis,
        p99Millis,
        processorMicros,
        fsyncs);
  }
}
